package io.tidemark.cli.verify;

import io.tidemark.cli.verify.workload.Tally;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** The topics that a verification creates, and deletes at its end together with its groups. */
final class OwnTopics implements AutoCloseable {
    private static final int PARTITIONS = 3;

    /** How often the deletion of a group with members is tried, and the pause after they could not be removed. */
    static final int MAX_ATTEMPTS = 10;
    private static final long PAUSE_MS = 100;

    private final ClusterClient cluster;
    private final Tally tally;
    private final boolean isKept;
    private final PrintWriter err;
    private final List<String> names = new ArrayList<>();

    /** @param tally names the groups */
    OwnTopics(ClusterClient cluster, Tally tally, boolean isKept, PrintWriter err) {
        this.cluster = cluster;
        this.tally = tally;
        this.isKept = isKept;
        this.err = err;
    }

    /**
     * Creates a topic.
     *
     * @param replicas the replicas of each partition; null for the cluster's default
     */
    void create(String name, @Nullable Short replicas) throws CommandException {
        names.add(name); // Also without a response there may be a topic, which close() then deletes.
        try {
            cluster.await(cluster.admin().createTopics(List.of(
                    new NewTopic(name, Optional.of(PARTITIONS), Optional.ofNullable(replicas)))).all());
        } catch (CommandException e) {
            if (!(e.getCause() instanceof InvalidReplicationFactorException))
                throw e;
            names.remove(name);
            throw new CommandException("The cluster has too few brokers for the replicas of a new topic ("
                    + e.getMessage() + "); --replicas 1 needs one broker only", e.getCause());
        }
    }

    @Override
    public void close() {
        if (isKept && !names.isEmpty())
            err.println("The topics '" + String.join("' and '", names) + "' are kept");
        if (isKept)
            return;
        for (String each : tally.groups())
            delete("group", each, () -> deleteGroup(each), GroupIdNotFoundException.class);
        for (String each : names)
            delete("topic", each, () -> deleteTopic(each),
                    UnknownTopicOrPartitionException.class);
    }

    private void deleteTopic(String name) throws CommandException {
        cluster.await(cluster.admin().deleteTopics(List.of(name)).all());
        DeletedTopicsClient.purgeIfKept(cluster, name);
    }

    private void deleteGroup(String name) throws CommandException {
        deleteGroup(() -> cluster.await(cluster.admin().deleteConsumerGroups(List.of(name)).all()),
                () -> cluster.await(cluster.admin().removeMembersFromConsumerGroup(name,
                        new RemoveMembersFromConsumerGroupOptions()).all()));
    }

    /** Deletes a group. A client that ended while it was joining may have left a member behind. */
    static void deleteGroup(Deletion group, Deletion members) throws CommandException {
        for (int attempt = 1;; attempt++) {
            try {
                group.run();
                return;
            } catch (CommandException e) {
                if (!(e.getCause() instanceof GroupNotEmptyException) || attempt == MAX_ATTEMPTS)
                    throw e;
            }
            try {
                members.run();
            } catch (CommandException leftOrStillJoining) {
                PollingPause.ofMillis(PAUSE_MS);
            }
        }
    }

    /** Deletes something. */
    interface Deletion {
        void run() throws CommandException;
    }

    private void delete(String kind, String name, Deletion deletion, Class<? extends Exception> whenGone) {
        try {
            deletion.run();
        } catch (CommandException e) {
            if (!whenGone.isInstance(e.getCause()))
                err.println("The %s '%s' is still there (%s); 'tidemark %ss delete %s --yes' deletes it"
                        .formatted(
                                kind, name, ConsoleText.sanitize(String.valueOf(e.getMessage())), kind,
                                name));
        }
    }
}
