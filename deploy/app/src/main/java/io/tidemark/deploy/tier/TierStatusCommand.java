package io.tidemark.deploy.tier;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.JsonLines.OmitNull;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.RemoteStoragePart;
import io.tidemark.common.status.RemoteStorageStatus;
import io.tidemark.common.status.TieredPartition;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows for each partition what its leader has in remote storage and on its disk. */
@Command(name = "status", description = "Shows which offsets of each partition are in remote storage and on its leader's "
        + "disk, and how much waits for its upload. Exits with 2 if the store fails, segments are damaged, or a broker does not answer.", footer = {
            "", "Examples:", "  tidemark tier status", "  tidemark tier status orders --json"})
final class TierStatusCommand extends ConnectingCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    record Led(int leader, TieredPartition partition) {}

    @Parameters(paramLabel = "TOPIC", arity = "0..*", description = "Only these topics.")
    List<String> topics = List.of();

    @Option(names = "--json", description = "One JSON object per line for each partition.")
    private boolean json;

    private final List<Led> partitions = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    @Override
    public Integer call() throws CommandException {
        try (ClusterClient cluster = options.connect()) {
            for (String topic : topics)
                cluster.topic(topic);
            Map<Node, NodeStatusResult> results = cluster.nodeStatusClient().ask(cluster.brokers(),
                    NodeStatusRequest.newBuilder().setIncludeTiers(true).addAllTopics(topics).build(),
                    TIMEOUT);
            results.forEach((node, result) -> add(node.id(), result));
        }
        partitions.sort(Comparator.comparing((Led each) -> each.partition.getTopic())
                .thenComparingInt(each -> each.partition.getPartition()));
        if (json) {
            partitions.stream().map(TierStatusCommand::json).forEach(new JsonLines(out())::write);
        } else {
            print(partitions, out());
        }
        problems.forEach(each -> err().println(ConsoleText.sanitize(each)));
        return problems.isEmpty() ? 0 : TierCommand.INCOMPLETE;
    }

    private void add(int broker, NodeStatusResult result) {
        RemoteStoragePart part = result.part(RemoteStoragePart.class);
        if (part.hasRemoteStorage())
            add(broker, part.getRemoteStorage());
        else if (result instanceof NodeStatusResult.NotAnswered silent)
            problems.add("Broker " + broker + " does not answer: " + silent.detail());
        else
            problems.add("Broker " + broker
                    + " has no remote storage: it needs remote.log.storage.system.enable and remote.log.storage.url");
    }

    private void add(int broker, RemoteStorageStatus store) {
        store.getPartitionsList().forEach(each -> partitions.add(new Led(broker, each)));
        if (!store.getProblem().isEmpty())
            problems.add("The remote storage has failed for broker %d for %s: %s".formatted(broker,
                    Wording.duration(store.getProblemSinceMs()), store.getProblem()));
        else if (!store.getRefusal().isEmpty())
            problems.add("Broker " + broker + " only reads from the remote storage: " + store.getRefusal());
        else
            store.getPartitionsList().stream().filter(each -> !each.getProblem().isEmpty()).findFirst()
                    .ifPresent(each -> problems.add("%s-%d on broker %d: %s".formatted(each.getTopic(),
                            each.getPartition(), broker, each.getProblem())));
        store.getPartitionsList().stream().filter(each -> each.getDamagedSegments() > 0)
                .forEach(each -> problems
                        .add("%s-%d has %d damaged %s in the remote storage, first at %s".formatted(
                                each.getTopic(), each.getPartition(), each.getDamagedSegments(),
                                each.getDamagedSegments() == 1 ? "segment" : "segments", each.getDamage())));
        if (store.getPartitionCount() > store.getPartitionsCount())
            problems.add("Broker %d leads %d more partitions; name the topics that you want to see".formatted(
                    broker,
                    store.getPartitionCount() - store.getPartitionsCount()));
    }

    static void print(List<Led> partitions, PrintWriter out) {
        if (partitions.isEmpty()) {
            out.println(
                    "No partition that has a leader uses remote storage; remote.storage.enable switches it on");
            return;
        }
        Table table = new Table("TOPIC", "PARTITION", "LEADER", "REMOTE OFFSETS", "REMOTE", "LOCAL OFFSETS",
                "LOCAL",
                "TO UPLOAD", "STATE");
        for (Led led : partitions) {
            TieredPartition each = led.partition;
            table.row(each.getTopic(), each.getPartition(), led.leader,
                    range(each.getRemoteStartOffset(), each.getRemoteEndOffset()),
                    each.hasRemoteStartOffset() ? DataSize.format(each.getRemoteBytes()) : null,
                    range(each.getLocalStartOffset(), each.getLocalEndOffset()),
                    DataSize.format(each.getLocalBytes()), toUpload(each),
                    stateOf(each));
        }
        table.print(out, "");
    }

    /** Until a leader has read the store, it counts all its closed segments, although most may be there. */
    private static String toUpload(TieredPartition partition) {
        boolean isExact = partition.hasRemoteStartOffset() || partition.getPendingBytes() == 0;
        return isExact ? DataSize.format(partition.getPendingBytes()) : "unknown";
    }

    private static @Nullable String range(long start, long end) {
        return start < end ? start + "-" + (end - 1) : null;
    }

    private static String stateOf(TieredPartition partition) {
        if (partition.getRefusesRecords())
            return "refusing";
        if (!partition.getProblem().isEmpty())
            return "failing";
        if (partition.getDamagedSegments() > 0)
            return "damaged";
        if (!partition.hasRemoteStartOffset())
            return "loading";
        return partition.getPendingBytes() > 0 ? "behind" : "current";
    }

    private static Record json(Led led) {
        record Remote(long remoteStartOffset, long remoteEndOffset, long remoteBytes, long remoteSegments) {}
        record Damage(long damagedSegments, String damage) {}
        record Line(String topic, int partition, int leader, String state, @Inline @Nullable Remote remote,
                long localStartOffset, long localEndOffset, long localBytes, long pendingBytes,
                @OmitNull @Nullable String problem, @Inline @Nullable Damage damage) {}
        TieredPartition log = led.partition;
        Remote remote = log.hasRemoteStartOffset() ? new Remote(log.getRemoteStartOffset(),
                log.getRemoteEndOffset(), log.getRemoteBytes(), log.getRemoteSegments()) : null;
        Damage damage = log.getDamagedSegments() > 0 ? new Damage(log.getDamagedSegments(), log.getDamage())
                : null;
        return new Line(log.getTopic(), log.getPartition(), led.leader, stateOf(log), remote,
                log.getLocalStartOffset(), log.getLocalEndOffset(), log.getLocalBytes(),
                log.getPendingBytes(), log.getProblem().isEmpty() ? null : log.getProblem(), damage);
    }
}
