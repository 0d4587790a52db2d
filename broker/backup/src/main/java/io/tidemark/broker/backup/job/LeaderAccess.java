package io.tidemark.broker.backup.job;

import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Lets a job reach a partition for as long as this broker leads it in one epoch. It looks the replica up for each task,
 * since that may move to another shard or directory.
 */
public record LeaderAccess(BrokerContext broker, TopicIdPartition id, int leaderEpoch) {
    /** How long a task is repeated. */
    private static final int PATIENCE_MS = 30_000;
    private static final int MAX_PAUSE_MS = 50;

    /** Work on the partition's shard. */
    @FunctionalInterface
    public interface LeaderTask<T> {
        /** Returns nothing if it must be repeated a little later. */
        Optional<T> run(Partition partition) throws IOException;
    }

    /**
     * Runs a task until it has a result.
     *
     * @param awaited what it waits for until then
     */
    public <T> T run(BackupJob job, String awaited, LeaderTask<T> task) throws IOException {
        return run(job, awaited, task, _ -> {});
    }

    /** As the other method, for a result that must be released if it comes too late. */
    public <T> T run(BackupJob job, String awaited, LeaderTask<T> task, Consumer<T> release)
            throws IOException {
        long deadlineMs = broker.clock().monotonicMs() + PATIENCE_MS;
        for (int attempts = 0; broker.clock().monotonicMs() < deadlineMs; attempts++) {
            job.pause(Math.min(attempts, MAX_PAUSE_MS));
            ClusterImage image = broker.images().get();
            if (wasDeleted(image, id, leaderEpoch))
                throw new DeletedTopicFailure(id.topic());
            PartitionImage known = image.topics().partition(id.topicId(), id.partition());
            if (known == null || known.leaderEpoch() != leaderEpoch)
                throw new TransientFailure(
                        "The partition " + id.topicPartition() + " has a new leader.");
            Optional<T> result = attempt(task, release);
            if (result.isPresent())
                return result.get();
        }
        throw new TransientFailure("Timed out waiting for " + awaited + " of " + id.topicPartition() + ".");
    }

    private <T> Optional<T> attempt(LeaderTask<T> task, Consumer<T> release) throws IOException {
        CompletableFuture<Optional<T>> result = new CompletableFuture<>();
        ShardReplicas host = broker.replicas().of(id.topicPartition());
        host.shard().dispatch(() -> {
            try {
                Optional<T> value = host
                        .find(id) instanceof ShardReplicas.PartitionLookup.Hosted(Partition partition)
                        && servedEpoch(partition).equals(OptionalInt.of(leaderEpoch)) ? task.run(partition)
                                : Optional.empty();
                if (!result.complete(value))
                    value.ifPresent(release);
            } catch (IOException e) {
                result.completeExceptionally(e);
            } catch (LogOfflineException _) {
                result.complete(Optional.empty());
            }
        }, () -> result.complete(Optional.empty()));
        return BackupJob.await(result);
    }

    /** Whether a partition was deleted in a leader epoch or later, even if it was undeleted since. */
    public static boolean wasDeleted(ClusterImage image, TopicIdPartition id, int leaderEpoch) {
        PartitionImage known = image.topics().partition(id.topicId(), id.partition());
        if (known != null && known.leaderEpoch() == leaderEpoch)
            return false;
        return image.topics().topic(id.topicId()) == null || image.deletions().of(id.topicId()).stream()
                .anyMatch(each -> id.partition() < each.getPartitions()
                        && leaderEpoch <= each.getLeaderEpoch());
    }

    /** Returns the epoch in which a replica leads, if its log may be used now. On its shard. */
    public static OptionalInt servedEpoch(Partition partition) {
        PartitionRegistration registration = partition.registration();
        return registration != null && partition.isLeader() && !partition.isLogHeld()
                && !partition.log().isHeld()
                && !partition.log().isOffline() ? OptionalInt.of(registration.leaderEpoch())
                        : OptionalInt.empty();
    }
}
