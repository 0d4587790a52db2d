package io.tidemark.broker.sim;

import io.tidemark.broker.share.DeliveryState;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore.ReadResult;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedShard;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The leaders of one share partition, one after the other. Each reads the state and then writes changes; it does not
 * notice at once that it has a successor. Each write has the next number, as the delivery count of a few offsets. So an
 * offset must never have a lower number than that of an acknowledged write, nor than one that a leader has read before.
 */
final class ShareStateWriter {
    private static final int OFFSETS = 12;
    private static final int MAX_BATCH = 3;
    private static final int STATE_EPOCH = 4;
    private static final int MAX_REIGN_MS = 1_500;
    private static final int MAX_PAUSE_MS = 40;

    /** The most writes of a leader that are on their way at once. */
    private static final int MAX_PENDING = 4;

    private final ClusterWorld world;
    private final ShareStateWriters all;
    private final SharePartitionId id;
    private final int maxWrites;
    private final SimulatedShard shard;
    private final SeededRandomness random;

    /** By offset, the lowest number that it may have. */
    private final int[] atLeast = new int[OFFSETS];

    /** By offset, the number that the newest leader which has read the state found. */
    private int[] read = new int[OFFSETS];
    private int readEpoch = -1;
    private int leaderEpoch;
    private int number;
    private long acknowledged;
    private long reads;
    private boolean isInitialized;
    private boolean isStopped;
    private boolean isFinalStateRead;

    /** @param maxWrites after so many the share partition is not used any more */
    ShareStateWriter(ClusterWorld world, ShareStateWriters all, SharePartitionId id, int maxWrites) {
        this.world = world;
        this.all = all;
        this.id = id;
        this.maxWrites = maxWrites;
        random = world.random.fork(id.groupId());
        shard = world.scheduler.shard(id.groupId());
        shard.execute(this::initialize);
        shard.execute(this::succeed);
    }

    void stop() {
        isStopped = true;
    }

    long acknowledged() {
        return acknowledged;
    }

    long reads() {
        return reads;
    }

    /** Initializes the state again and again, as the coordinators of a group that crash: only the first time counts. */
    private void initialize() {
        ClusterBroker.Incarnation any = anyProcess();
        if (isStopped)
            return;
        if (any != null)
            any.first().execute(() -> all.of(any).initialize(id, STATE_EPOCH, 0, error -> {
                isInitialized |= error == Errors.NONE;
                require(error == Errors.NONE || isTemporary(error), "the initialization got " + error);
            }));
        shard.schedule(isInitialized ? random.nextInt(3_000) : 300, this::initialize);
    }

    private ClusterBroker.@Nullable Incarnation anyProcess() {
        ClusterBroker.Incarnation any = world.broker(random.nextInt(world.seed.brokers())).incarnation();
        return any == null || any.epoch() < 0 ? null : any;
    }

    /** Begins the reign of the next leader. */
    private void succeed() {
        if (isStopped || number >= maxWrites)
            return;
        ClusterBroker.Incarnation next = anyProcess();
        if (next != null && isInitialized)
            new Leader(next, ++leaderEpoch).begin();
        shard.schedule(random.nextInt(MAX_REIGN_MS), this::succeed);
    }

    void readFinalState() {
        ClusterBroker.Incarnation last = anyProcess();
        if (last != null)
            new Leader(last, ++leaderEpoch).begin();
    }

    void requireRead() {
        require(isFinalStateRead, "the state cannot be read after all faults had ended");
    }

    private static boolean isTemporary(Errors error) {
        return error == Errors.COORDINATOR_NOT_AVAILABLE || error == Errors.NOT_COORDINATOR
                || error == Errors.COORDINATOR_LOAD_IN_PROGRESS;
    }

    private void require(boolean condition, String otherwise) {
        if (!condition)
            throw new AssertionError(id + " after " + number + " writes, leader epoch " + leaderEpoch
                    + ", at least " + Arrays.toString(atLeast) + ": " + otherwise);
    }

    /** One leader, in the process of one broker. All its methods run on a shard of that process. */
    private final class Leader {
        private final ClusterBroker.Incarnation process;
        private final int epoch;
        private int pending;
        private boolean isFenced;

        Leader(ClusterBroker.Incarnation process, int epoch) {
            this.process = process;
            this.epoch = epoch;
        }

        void begin() {
            process.first().execute(() -> all.of(process).read(id, epoch, this::found));
        }

        private void found(ReadResult result) {
            switch (result) {
                case ReadResult.Failed(Errors error) -> {
                    require(isTemporary(error)
                            || (error == Errors.FENCED_LEADER_EPOCH && epoch < leaderEpoch),
                            "leader " + epoch + " could not read: " + error);
                    if (isTemporary(error))
                        begin();
                }
                case ReadResult.Found(ShareState state) -> {
                    found(state);
                    write();
                }
            }
        }

        private void found(ShareState state) {
            require(state.stateEpoch() == STATE_EPOCH, "leader " + epoch + " has read " + state);
            int[] numbers = new int[OFFSETS];
            for (StateBatch each : state.batches())
                Arrays.fill(numbers, (int) each.firstOffset(), (int) each.lastOffset() + 1,
                        each.deliveryCount());
            for (int i = 0; i < OFFSETS; i++) {
                // A successor may have read and written since.
                require(numbers[i] >= atLeast[i] || epoch < readEpoch,
                        "leader " + epoch + " has read " + state);
                atLeast[i] = Math.max(atLeast[i], numbers[i]);
            }
            if (epoch > readEpoch) {
                readEpoch = epoch;
                read = numbers;
            }
            reads++;
            isFinalStateRead = isStopped;
        }

        private void write() {
            if (isStopped || isFenced || number >= maxWrites)
                return;
            if (pending < MAX_PENDING) {
                pending++;
                int first = random.nextInt(OFFSETS - MAX_BATCH);
                int last = first + random.nextInt(MAX_BATCH);
                int mine = ++number;
                all.of(process).write(id,
                        new StateUpdate(STATE_EPOCH, epoch, 0, mine,
                                List.of(new StateBatch(first, last, DeliveryState.AVAILABLE, mine))),
                        error -> written(first, last, mine, error));
            }
            process.first().schedule(random.nextInt(MAX_PAUSE_MS), this::write);
        }

        private void written(int first, int last, int mine, Errors error) {
            pending--;
            switch (error) {
                case NONE -> {
                    acknowledged++;
                    for (int i = first; i <= last; i++) {
                        require(epoch >= readEpoch || read[i] >= mine, "write " + mine + " of leader " + epoch
                                + " was acknowledged, and leader " + readEpoch + " has read "
                                + Arrays.toString(read));
                        atLeast[i] = Math.max(atLeast[i], mine);
                    }
                }
                case FENCED_LEADER_EPOCH -> {
                    require(epoch < leaderEpoch, "the newest leader was refused");
                    isFenced = true;
                }
                default -> require(isTemporary(error), "write " + mine + " got " + error);
            }
        }
    }
}
