package io.tidemark.broker.api.records;

import io.tidemark.broker.produce.BatchValidation;
import io.tidemark.broker.produce.DecompressionLoad;
import io.tidemark.broker.produce.RecordChecks;
import io.tidemark.broker.produce.SharedReading;
import io.tidemark.broker.produce.SpareThreads;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.partition.Partition;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Checks the records of a shard's batches, for topics without schema validation. The shard usually does that itself,
 * right before the append. While its {@link DecompressionLoad} is high, other threads read the costly batches as they
 * arrive, so that a single partition can use several cores. A partition's batches keep their order. Owned by the shard.
 */
final class ParallelChecks {
    private static final CompletableFuture<?> NOTHING_TO_READ = CompletableFuture.allOf();

    private record TimedChecks(RecordChecks checks, int bytes, long nanos) {}

    private final SharedReading reading;
    private final Clock clock;
    private final DecompressionLoad load;
    private final WaitingBatches<TopicIdPartition> waiting;

    ParallelChecks(Shard shard, SpareThreads threads, Clock clock) {
        reading = new SharedReading(shard, threads);
        this.clock = clock;
        load = new DecompressionLoad(clock);
        waiting = new WaitingBatches<>(shard);
    }

    /** Returns whether a batch must pass {@link #readAhead}, if only to stay behind earlier ones. */
    boolean needsReadAhead(Partition partition, PartitionAppend append) {
        return shouldHandOver(partition, append)
                || (!waiting.isEmpty() && waiting.contains(append.openTarget()));
    }

    private boolean shouldHandOver(Partition partition, PartitionAppend append) {
        return load.isHigh() && DecompressionLoad.isCostly(append.openBatch()) && partition.isLeader()
                && !ValidatedAppends.appliesTo(partition);
    }

    /**
     * Has a costly batch read, and runs {@code next} on the shard when it is the batch's turn. None is refused, which
     * would lose it with acks=0: the wait is short, and a connection with too many unwritten records is not read.
     */
    void readAhead(Partition partition, PartitionAppend append, Runnable next) {
        if (shouldHandOver(partition, append))
            handOver(partition.log().config(), append, next);
        else
            waiting.add(append.openTarget(), NOTHING_TO_READ, next);
    }

    private void handOver(LogConfig config, PartitionAppend append, Runnable next) {
        ByteBuffer batch = append.openBatch();
        CompletableFuture<TimedChecks> result = reading.add(load.estimateNanos(batch.remaining()),
                () -> read(batch, config));
        waiting.add(append.openTarget(), result, () -> {
            append.setEarlyChecks(count(result.resultNow()));
            next.run();
        });
    }

    /** Returns the batch that a leader must append now, or its refusal. */
    BatchValidation check(LogConfig config, PartitionAppend append) {
        RecordChecks early = append.takeEarlyChecks();
        if (early != null && early.applyTo(config))
            return early.finish();
        ByteBuffer batch = append.openBatch();
        return DecompressionLoad.isCostly(batch) ? count(read(batch, config)).finish()
                : RecordChecks.check(batch, config, clock.wallMs());
    }

    /** Safe on any thread. */
    private TimedChecks read(ByteBuffer batch, LogConfig config) {
        long startNanos = clock.monotonicNanos();
        RecordChecks checks = RecordChecks.read(batch, config, clock.wallMs(), null);
        return new TimedChecks(checks, batch.remaining(), clock.monotonicNanos() - startNanos);
    }

    private RecordChecks count(TimedChecks timed) {
        load.add(timed.bytes(), timed.nanos());
        return timed.checks();
    }
}
