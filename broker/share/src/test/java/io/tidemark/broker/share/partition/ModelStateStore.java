package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.DeliveryState;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** The state of one share partition, behind a network that is slow, and loses requests and answers. */
final class ModelStateStore implements ShareStateStore {
    private final SeededRandomness random;
    private final SimulatedShard shard;
    private final SimulatedClock clock;
    private final TreeMap<Long, StateBatch> byOffset = new TreeMap<>();
    private int stateEpoch = 1;
    private int leaderEpoch = -1;
    private int writerEpoch = ShareState.NO_WRITER;
    private long startOffset = ShareState.UNDECIDED;
    private int redriveStep = ShareState.NO_REDRIVE;
    private long freeAtMs;
    private boolean isQuiet;

    ModelStateStore(SeededRandomness random, SimulatedShard shard, SimulatedClock clock) {
        this.random = random;
        this.shard = shard;
        this.clock = clock;
    }

    void endFaults() {
        isQuiet = true;
    }

    long startOffset() {
        return startOffset;
    }

    /** Whether no leader that reads the state will deliver a record. */
    boolean isDecided(long offset) {
        StateBatch stored = byOffset.get(offset);
        return offset < startOffset || (stored != null && stored.state() != DeliveryState.AVAILABLE);
    }

    /** Requests take effect in their order. */
    private void later(Runnable effect) {
        long nowMs = clock.elapsedMs();
        long delayMs = isQuiet || !random.oneIn(20) ? random.nextInt(5) : random.nextInt(3_000);
        freeAtMs = Math.max(freeAtMs, nowMs + delayMs);
        shard.schedule(freeAtMs - nowMs, effect);
    }

    private boolean fails() {
        return !isQuiet && random.oneIn(15);
    }

    @Override
    public void read(SharePartitionId partition, int epoch, Consumer<ReadResult> callback) {
        later(() -> {
            if (fails())
                callback.accept(new ReadResult.Failed(Errors.COORDINATOR_NOT_AVAILABLE));
            else if (epoch < leaderEpoch)
                callback.accept(new ReadResult.Failed(Errors.FENCED_LEADER_EPOCH));
            else {
                leaderEpoch = epoch;
                callback.accept(new ReadResult.Found(
                        new ShareState(stateEpoch, startOffset, new ArrayList<>(byOffset.values()),
                                writerEpoch, redriveStep)));
            }
        });
    }

    @Override
    public void write(SharePartitionId partition, StateUpdate update, Consumer<Errors> callback) {
        later(() -> {
            if (fails()) {
                callback.accept(Errors.COORDINATOR_NOT_AVAILABLE);
                return;
            }
            Errors error = apply(update);
            callback.accept(fails() ? Errors.COORDINATOR_NOT_AVAILABLE : error);
        });
    }

    private Errors apply(StateUpdate update) {
        if (update.leaderEpoch() < leaderEpoch)
            return Errors.FENCED_LEADER_EPOCH;
        if (update.stateEpoch() != stateEpoch)
            return Errors.FENCED_STATE_EPOCH;
        writerEpoch = update.leaderEpoch();
        redriveStep = Math.max(redriveStep, update.redriveStep());
        startOffset = update.startOffsetAfter(startOffset);
        for (StateBatch each : update.batches()) {
            for (long offset = each.firstOffset(); offset <= each.lastOffset(); offset++)
                byOffset.put(offset, each.withOffsets(offset, offset));
        }
        byOffset.headMap(startOffset, false).clear();
        long complete = byOffset.values().stream().map(StateBatch::state)
                .filter(each -> each == DeliveryState.ACKNOWLEDGED || each == DeliveryState.ARCHIVED)
                .count();
        if (complete != update.deliveryCompleteCount())
            throw new AssertionError(complete + " records are complete, not " + update);
        return Errors.NONE;
    }

    @Override
    public void initialize(SharePartitionId partition, int epoch, long offset, Consumer<Errors> callback) {
        stateEpoch = epoch;
        writerEpoch = ShareState.NO_WRITER;
        startOffset = offset;
        byOffset.clear();
        callback.accept(Errors.NONE);
    }

    @Override
    public void summarize(SharePartitionId partition, Consumer<SummaryResult> callback) {
        callback.accept(new SummaryResult.Summary(stateEpoch, leaderEpoch, startOffset, byOffset.size()));
    }

    @Override
    public void delete(SharePartitionId partition, Consumer<Errors> callback) {
        initialize(partition, 0, ShareState.UNDECIDED, callback);
    }
}
