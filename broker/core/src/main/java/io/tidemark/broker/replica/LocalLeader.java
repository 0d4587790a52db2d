package io.tidemark.broker.replica;

import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.replication.fetch.LeaderReader;
import io.tidemark.replication.fetch.LeaderReader.Pending;
import io.tidemark.replication.fetch.LeaderReader.Read;
import io.tidemark.replication.fetch.LeaderReader.Refused;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.PartitionFetch;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Lets other threads reach a partition for as long as this broker leads it in one epoch. It looks the replica up for each
 * task, since that may move to another shard. Thread-safe.
 *
 * @param leaderEpoch {@link PartitionFetch#NO_EPOCH} for any
 */
public record LocalLeader(ReplicaHost replicas, TopicIdPartition id, int leaderEpoch) {
    private static final int READ_BYTES = 256 << 10;
    private static final int POLL_MS = 5;

    /** Work on the partition's shard. */
    @FunctionalInterface
    public interface LeaderTask<T> {
        T run(Partition partition) throws IOException;
    }

    /** Decides how long a blocking read waits for records. */
    @FunctionalInterface
    public interface Patience {
        /** Returns whether to ask again in a few milliseconds, after so many earlier polls. */
        boolean mayPoll(Pending pending, int polls);
    }

    /**
     * Runs a task on the partition's shard.
     *
     * @param refused called instead, on any thread; with REQUEST_TIMED_OUT if the shard takes no more tasks
     */
    public void dispatch(Consumer<LeaderReader> task, Consumer<Errors> refused) {
        replicas.dispatch(id.topicPartition(), host -> {
            switch (host.find(id)) {
                case PartitionLookup.Hosted(Partition partition) -> {
                    Errors error = partition.checkLeader(leaderEpoch);
                    if (error == Errors.NONE)
                        task.accept(new LeaderReader(partition, leaderEpoch));
                    else
                        refused.accept(error);
                }
                case PartitionLookup.Unavailable(Errors error) -> refused.accept(error);
            }
        }, () -> refused.accept(Errors.REQUEST_TIMED_OUT));
    }

    /**
     * Runs a task on the partition's shard, and returns its result.
     *
     * @param refused returns the result if the task cannot run
     * @param release gets a result that comes after the caller has completed the future with a timeout
     */
    public <T> CompletableFuture<T> submit(LeaderTask<T> task, Function<Errors, T> refused,
            Consumer<T> release) {
        CompletableFuture<T> result = new CompletableFuture<>();
        dispatch(leader -> {
            try {
                T value = task.run(leader.partition());
                if (!result.complete(value))
                    release.accept(value);
            } catch (IOException e) {
                result.completeExceptionally(e);
            } catch (LogOfflineException e) {
                result.complete(refused.apply(e.error()));
            }
        }, error -> result.complete(refused.apply(error)));
        return result;
    }

    /**
     * Finds batches as a consumer does, and blocks meanwhile. It takes its turn behind the shard's clients, so it slows
     * down when they keep the shard busy.
     *
     * @param await waits for one attempt; to give up, it completes the future itself
     */
    public Read read(FetchReader.Consumer reader, long offset, Patience patience,
            Function<CompletableFuture<Read>, Read> await) {
        Read read = await.apply(fetch(reader, offset, 0));
        for (int polls = 0; read instanceof Pending pending && patience.mayPoll(pending, polls); polls++)
            read = await.apply(fetch(reader, offset, POLL_MS));
        return read;
    }

    private CompletableFuture<Read> fetch(FetchReader.Consumer reader, long offset, int delayMs) {
        CompletableFuture<Read> result = new CompletableFuture<>();
        Runnable attempt = () -> dispatch(leader -> {
            Read read = leader.fetch(reader, offset, READ_BYTES);
            if (!result.complete(read))
                read.release();
        }, error -> result.complete(new Refused(error)));
        replicas.dispatch(id.topicPartition(), host -> host.shard().schedule(delayMs, attempt),
                () -> result.complete(new Refused(Errors.REQUEST_TIMED_OUT)));
        return result;
    }
}
