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

/**
 * Checks the records of a shard's batches, for topics without schema validation. The shard usually does that itself,
 * right before the append. While its {@link DecompressionLoad} is high, other threads read the costly batches as they
 * arrive, so that a single partition can use several cores. Owned by the shard.
 */
final class ParallelChecks {
    record TimedChecks(RecordChecks checks, int bytes, long nanos) {}

    private final SharedReading reading;
    private final Clock clock;
    private final DecompressionLoad load;
    private final WaitingWrites waiting;

    ParallelChecks(Shard shard, SpareThreads threads, WaitingWrites waiting, Clock clock) {
        reading = new SharedReading(shard, threads);
        this.waiting = waiting;
        this.clock = clock;
        load = new DecompressionLoad(clock);
    }

    /**
     * The stage that has a costly batch read. None is refused, which would lose it with acks=0: the wait is short, and a
     * connection with too many unwritten records is not read.
     */
    boolean readAhead(ClientWrite write) {
        Partition partition = write.partition();
        ByteBuffer batch = write.batch();
        if (!load.isHigh() || !DecompressionLoad.isCostly(batch) || !partition.isLeader()
                || ValidatedAppends.appliesTo(partition))
            return true;
        LogConfig config = partition.log().config();
        CompletableFuture<TimedChecks> result = reading.add(load.estimateNanos(batch.remaining()),
                () -> read(batch, config));
        write.setEarlyChecks(result);
        return waiting.awaitResult(write, result);
    }

    /** Returns the batch that a leader must append now, or its refusal. */
    BatchValidation check(ClientWrite write) {
        LogConfig config = write.partition().log().config();
        TimedChecks early = write.earlyChecks();
        if (early != null && count(early).applyTo(config))
            return early.checks().finish();
        ByteBuffer batch = write.batch();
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
