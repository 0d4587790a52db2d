package io.tidemark.replication.shard;

import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.repair.RepairOutcome;
import io.tidemark.replication.repair.ScrubPass;
import io.tidemark.replication.repair.ScrubProgress;
import io.tidemark.replication.repair.ScrubRun;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the logs of one shard in rounds, one log after the other, so that bit rot is found while other replicas are
 * intact. A scrub on demand interrupts the round, which continues afterwards. While there is nothing to read it costs
 * one timer. Owned by the shard.
 */
final class ShardScrubber {
    /** How long after the start the first round begins: a node has more urgent work then. */
    static final long FIRST_ROUND_MS = TimeUnit.MINUTES.toMillis(10);

    /** The shortest time between the beginnings of two rounds. */
    static final long ROUND_MS = TimeUnit.DAYS.toMillis(1);

    /** How many scrubs on demand may wait. */
    static final int MAX_RUNS = 16;

    /** The scrub of some logs. */
    private final class Pass implements ScrubPass, ScrubRun {
        private final Deque<Partition> left;
        private final int logs;
        private final boolean isThrottled;
        private long bytesRead;
        private long healed;
        private long unhealed;
        private boolean isDone;
        private @Nullable Partition current;

        Pass(List<Partition> partitions, boolean isThrottled) {
            this.left = new ArrayDeque<>(partitions);
            this.logs = left.size();
            this.isThrottled = isThrottled;
        }

        @Override
        public long waitMs() {
            return isThrottled ? throttle.waitMs(context.clock().monotonicNanos()) : 0;
        }

        @Override
        public void read(int bytes) {
            bytesRead += bytes;
            if (isThrottled)
                throttle.copied(bytes);
        }

        @Override
        public void found(RepairOutcome outcome) {
            if (outcome == RepairOutcome.HEALED)
                healed++;
            else
                unhealed++;
        }

        @Override
        public ByteBuffer window() {
            ByteBuffer known = window;
            if (known == null) {
                known = ByteBuffer.allocateDirect(BatchScanner.WHOLE_WINDOW_BYTES);
                window = known;
            }
            return known;
        }

        @Override
        public ScrubProgress progress() {
            int unread = left.size() + (current == null ? 0 : 1);
            return new ScrubProgress(logs, logs - unread, bytesRead, healed + unhealed, healed, unhealed,
                    isDone);
        }

        @Override
        public void cancel() {
            left.clear();
            if (current != null)
                current.scrubbing().cancel();
        }
    }

    private final ReplicaContext context;
    private final ShardPartitions partitions;
    private final BackgroundCopyThrottle throttle;
    private final Deque<Pass> demanded = new ArrayDeque<>(0);
    private @Nullable Pass round;
    private @Nullable Pass running;
    private @Nullable ByteBuffer window;
    private boolean isStopped;

    /** @param throttle the limit that the scrubs of all shards share */
    ShardScrubber(ReplicaContext context, ShardPartitions partitions, BackgroundCopyThrottle throttle) {
        this.context = context;
        this.partitions = partitions;
        this.throttle = throttle;
    }

    void begin() {
        context.shard().schedule(FIRST_ROUND_MS, this::beginRound);
    }

    void stop() {
        isStopped = true;
    }

    /** Begins at another partition each time, so that a node that restarts often reads all of them. */
    private void beginRound() {
        if (isStopped)
            return;
        context.shard().schedule(throttle.isSuspended() ? FIRST_ROUND_MS : ROUND_MS, this::beginRound);
        if (round != null || throttle.isSuspended())
            return;
        List<Partition> all = new ArrayList<>(partitions.all());
        if (!all.isEmpty())
            Collections.rotate(all, (int) (context.clock().wallMs() % all.size()));
        round = new Pass(all, true);
        step();
    }

    /** As {@link ShardPartitions#scrub}. */
    @Nullable
    ScrubRun scrub(List<Partition> chosen, boolean isThrottled) {
        if (demanded.size() == MAX_RUNS)
            return null;
        Pass pass = new Pass(chosen, isThrottled && !throttle.isSuspended());
        demanded.add(pass);
        Pass now = running;
        if (now != null && now.equals(round) && now.current != null) {
            now.left.addFirst(now.current);
            now.current.scrubbing().cancel();
        }
        step();
        return pass;
    }

    // ---- steps

    private void step() {
        if (running != null || isStopped)
            return;
        Pass next = demanded.isEmpty() ? round : demanded.peek();
        if (next == null) {
            window = null;
            return;
        }
        running = next;
        for (int i = 0; i < ShardPartitions.SLICE && !next.left.isEmpty(); i++) {
            Partition partition = next.left.remove();
            if (partitions.get(partition.id()) == partition && partition.scrubbing().isNeeded()) {
                next.current = partition;
                partition.scrubbing().begin(next, () -> context.shard().execute(() -> ended(next)));
                return;
            }
        }
        if (next.left.isEmpty())
            finish(next);
        context.shard().execute(() -> ended(next));
    }

    private void ended(Pass pass) {
        pass.current = null;
        running = null;
        step();
    }

    private void finish(Pass pass) {
        pass.isDone = true;
        if (pass.equals(round))
            round = null;
        else
            demanded.remove(pass);
    }
}
