package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.sim.DiskOperation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An I/O thread takes long to rename the files of removed segments, while the other ones are free. */
class SlowDeletionTest {
    private static final int SEGMENTS = 6;

    private final Queue<Runnable> slow = new ArrayDeque<>();
    private final AtomicBoolean isReleased = new AtomicBoolean();
    private final OneReplica it = new OneReplica(
            LogConfig.DEFAULT.with(new LogConfig.Rolling(100, Long.MAX_VALUE, 0, 1 << 20, 4_096)), 1,
            List.of(Path.of("/data")), (_, context) -> withSlowThread(context));
    private boolean isNextSlow;

    private ReplicaContext withSlowThread(ReplicaContext context) {
        Executor io = task -> {
            if (isNextSlow)
                slow.add(task);
            else
                context.io().execute(task);
            isNextSlow = false;
        };
        return new ReplicaContext(context.brokerId(), context.shard(), context.clock(), io, context.faults(),
                context.proposer(), context.cluster(), context.fetches(), context.limits(),
                context.throttles());
    }

    @BeforeEach
    void beginToDeleteTwoSegments() {
        it.lead(1, OneReplica.SELF);
        for (int i = 0; i < SEGMENTS; i++)
            it.produce(1);
        it.passMs(100);
        isNextSlow = true;
        deleteBelow(2);
    }

    private void deleteBelow(long offset) {
        it.run(() -> it.partition.deleteRecords(offset, 1_000, (_, _) -> {}));
        it.passMs(100);
    }

    private void finishDeletion() {
        slow.remove().run();
        it.passMs(100);
    }

    private long segmentFiles() throws IOException {
        return it.disk.names(it.log.directory()).stream().filter(name -> name.endsWith(".log")).count();
    }

    @Test
    void truncationWaits() {
        it.lead(2, 1, 2, 3);
        it.produce(1);
        it.follow(2, 3);
        it.run(() -> it.partition.fetching().fetched(
                Objects.requireNonNull(it.partition.fetching().nextFetch()),
                new LeaderResponse(Errors.NONE, 0, 0, new EpochEndOffset(1, SEGMENTS),
                        ByteBuffer.allocateDirect(0))));
        it.passMs(100);
        assertThat(it.log.logEndOffset()).isEqualTo(SEGMENTS + 1);
        finishDeletion();
        assertThat(it.log.logEndOffset()).isEqualTo(SEGMENTS);
    }

    @Test
    void laterDeletionLeavesNoGap() throws IOException {
        deleteBelow(4);
        assertThat(segmentFiles()).isEqualTo(SEGMENTS);
        finishDeletion();
        assertThat(segmentFiles()).isEqualTo(SEGMENTS - 4);
    }

    @Test
    void failureCancelsLaterDeletionsAndEndsTheWait() throws IOException {
        deleteBelow(4);
        it.run(() -> it.partition.remove(Errors.UNKNOWN_TOPIC_OR_PARTITION, () -> isReleased.set(true)));
        it.disk.faults().failNext(DiskOperation.RENAME, it.log.directory());
        finishDeletion();
        assertThat(segmentFiles()).isEqualTo(SEGMENTS);
        assertThat(isReleased).isTrue();
    }

    @Test
    void removedReplicaKeepsItsDirectoryUntilTheEnd() {
        it.run(() -> it.partition.remove(Errors.UNKNOWN_TOPIC_OR_PARTITION, () -> isReleased.set(true)));
        assertThat(isReleased).isFalse();
        finishDeletion();
        assertThat(isReleased).isTrue();
    }

    @Test
    void stoppingBrokerDoesNotWait() {
        it.run(() -> it.partition.stop(() -> isReleased.set(true)));
        assertThat(isReleased).isTrue();
    }
}
