package io.tidemark.cli.reassign;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.admin.cluster.BrokerPlacements;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.RepeatableRequest;
import io.tidemark.common.admin.plan.PlannedMove;
import io.tidemark.common.config.CordonConfig;
import io.tidemark.common.status.BrokerPlacement;
import io.tidemark.common.system.SystemClock;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Sets and removes the cordons of brokers, which may be down, and waits until all running brokers show the change. */
public record Cordons(ClusterClient client) {
    private static final String DIRECTORIES = "cordoned.log.dirs";
    private static final String DRAINED = "replica.rebalance.drained.brokers";
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_MS = 100;

    /** Cordons a broker, and keeps the directories that are cordoned by name. */
    void cordon(int id) throws CommandException {
        alter(Integer.toString(id), OpType.APPEND, DIRECTORIES, CordonConfig.ALL);
        await(id, BrokerPlacement::getCordoned);
    }

    /** Undoes any kind of drain. A cordon in a file, or of directories by name, is only reported. */
    public void uncordon(int id) throws CommandException {
        BrokerPlacements all = BrokerPlacements.read(client, client.brokers());
        BrokerPlacement before = all.get(id);
        if (hasAll(before)) {
            boolean hasNames = before.getDirectoryCount() > 1;
            alter(Integer.toString(id), hasNames ? OpType.SUBTRACT : OpType.DELETE, DIRECTORIES,
                    hasNames ? CordonConfig.ALL : null);
        }
        // Subtracting would drop the other brokers as well, if the list comes from a file.
        if (before.getDrainedAutomatically())
            alter("", OpType.SET, DRAINED, all.drainedAutomatically().filter(each -> each != id)
                    .map(String::valueOf).collect(Collectors.joining(",")));
        if (await(id, each -> !hasAll(each) && !each.getDrainedAutomatically()).getCordoned())
            throw new CommandException(
                    ("Broker %d stays cordoned, by its file or by the names of all its directories; "
                            + "'tidemark configs set --broker %d %s=' overrides both")
                            .formatted(id, id, DIRECTORIES));
    }

    /** Uncordons those of the brokers that some moves add for which a condition holds, and returns them. */
    public List<Integer> uncordonTargets(List<PlannedMove> moves, Predicate<Integer> which)
            throws CommandException {
        List<Integer> targets = moves.stream().flatMap(each -> each.adding().stream()).distinct()
                .filter(which).toList();
        for (int id : targets)
            uncordon(id);
        return targets;
    }

    private static boolean hasAll(BrokerPlacement broker) {
        return broker.getDirectoryList().contains(CordonConfig.ALL);
    }

    private void alter(String broker, OpType operation, String key, @Nullable String value)
            throws CommandException {
        RepeatableRequest.await(() -> {
            Collection<Node> brokers = client.brokers();
            BrokerPlacements placements = BrokerPlacements.read(client, brokers);
            Node through = brokers.stream().filter(each -> placements.hasResponded(each.id())).findFirst()
                    .orElseThrow(() -> new CommandException(
                            "No broker responds; 'tidemark cluster status' shows the cause"));
            client.alterConfig(through, new ConfigResource(ConfigResource.Type.BROKER, broker),
                    new AlterConfigOp(new ConfigEntry(key, value), operation));
            return through;
        });
    }

    private BrokerPlacement await(int id, Predicate<BrokerPlacement> isChanged) throws CommandException {
        long startNanos = SystemClock.INSTANCE.monotonicNanos();
        while (SystemClock.INSTANCE.monotonicNanos() - startNanos < PATIENCE_NANOS) {
            BrokerPlacements placements = BrokerPlacements.read(client, client.brokers());
            if (placements.find(id).isPresent() && placements.agree(id, isChanged))
                return placements.get(id);
            PollingPause.ofMillis(POLL_MS);
        }
        throw new CommandException("Not all brokers show the changed cordon of broker " + id
                + "; 'tidemark cluster status' shows the cause");
    }
}
