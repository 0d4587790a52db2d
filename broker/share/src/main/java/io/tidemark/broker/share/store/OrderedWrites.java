package io.tidemark.broker.share.store;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.broker.share.state.StateBatches;
import io.tidemark.broker.share.state.StateRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Writes of share partitions' state. Each share partition has one write on its way at a time, so that none takes effect
 * after a later one. Those that wait for it become one write. Owned by a shard.
 */
final class OrderedWrites {
    /** The most writes that wait for an earlier one of the same share partition; further ones fail at once. */
    static final int MAX_WAITING = 200_000;

    /** A write with more batches is not extended by later ones. */
    static final int MAX_BATCHES = 5_000;

    /** One or more writes that are sent as one. */
    private static final class CombinedWrite {
        private final List<Consumer<Errors>> callbacks = new ArrayList<>(1);
        private StateUpdate update;

        CombinedWrite(StateUpdate update, Consumer<Errors> callback) {
            this.update = update;
            callbacks.add(callback);
        }

        boolean canTake(StateUpdate later) {
            return update.stateEpoch() == later.stateEpoch() && update.leaderEpoch() == later.leaderEpoch()
                    && update.batches().size() + later.batches().size() <= MAX_BATCHES;
        }

        void add(StateUpdate later, Consumer<Errors> callback) {
            long start = later.startOffsetAfter(update.startOffset());
            update = new StateUpdate(later.stateEpoch(), later.leaderEpoch(), start,
                    later.deliveryCompleteCount(),
                    StateBatches.replace(update.batches(), later.batches(), start),
                    update.isRewind() || later.isRewind(),
                    Math.max(update.redriveStep(), later.redriveStep()));
            callbacks.add(callback);
        }
    }

    private final CoordinatorCalls<Errors> calls;

    /** The writes that wait for the one on its way, for each share partition that has one. */
    private final Map<SharePartitionId, Deque<CombinedWrite>> waiting = new HashMap<>();
    private int waitingCount;

    OrderedWrites(CoordinatorCalls<Errors> calls) {
        this.calls = calls;
    }

    void write(SharePartitionId partition, StateUpdate update, Consumer<Errors> callback) {
        Deque<CombinedWrite> behind = waiting.get(partition);
        if (behind == null) {
            waiting.put(partition, new ArrayDeque<>(1));
            send(partition, new CombinedWrite(update, callback));
            return;
        }
        if (waitingCount >= MAX_WAITING) {
            callback.accept(Errors.COORDINATOR_NOT_AVAILABLE);
            return;
        }
        waitingCount++;
        CombinedWrite last = behind.peekLast();
        if (last != null && last.canTake(update))
            last.add(update, callback);
        else
            behind.add(new CombinedWrite(update, callback));
    }

    private void send(SharePartitionId partition, CombinedWrite write) {
        calls.submit(new StateRequest.Write(partition, write.update), error -> {
            CombinedWrite next = next(partition);
            write.callbacks.forEach(each -> each.accept(error));
            if (next != null)
                send(partition, next);
        });
    }

    /** Takes the next write, or else ends the order of this share partition. */
    private @Nullable CombinedWrite next(SharePartitionId partition) {
        Deque<CombinedWrite> behind = waiting.get(partition);
        CombinedWrite next = behind == null ? null : behind.poll();
        if (next == null)
            waiting.remove(partition);
        else
            waitingCount -= next.callbacks.size();
        return next;
    }
}
