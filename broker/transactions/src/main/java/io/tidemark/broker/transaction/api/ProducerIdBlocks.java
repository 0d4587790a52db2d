package io.tidemark.broker.transaction.api;

import io.tidemark.broker.api.Forwarding;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import java.util.ArrayDeque;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands out producer ids from blocks that the active controller allocates to this broker (KIP-730). The next block is
 * requested while the current one still has ids, one block at a time, so that requests do not wait as long as a
 * controller can be reached. If the ids run out nevertheless, a bounded number of requests wait for a bounded time.
 *
 * <p>No id is handed out twice: the controllers never allocate one twice, and an id leaves its block when it is
 * handed out. A block is lost if the response with it is lost, and the rest of a block when the node stops.
 *
 * <p>Owned by one shard, except {@link #next}, which is safe on any thread.
 */
public final class ProducerIdBlocks {
    /** The result if no id was available in time. */
    static final long NONE = -1;

    /** The most requests that may wait for ids; a further one gets {@link #NONE} at once. */
    static final int MAX_WAITING = 1_000;

    /** How long a request waits for an id, in milliseconds: less than the request timeout of clients. */
    static final int MAX_WAIT_MS = 5_000;

    /**
     * Timeout of a request for a block, in milliseconds. It has to outlast a commit of the quorum on saturated disks,
     * because a late block is lost. A request to a controller that fails ends earlier.
     */
    static final int ALLOCATION_TIMEOUT_MS = 60_000;

    /** Delay after a failed request for a block, in milliseconds. */
    static final int RETRY_MS = 100;

    /** The next block is requested when the current one has only this fraction (1/n) of its ids left. */
    static final int LOW_FRACTION = 10;

    private static final String PRINCIPAL = "User:ANONYMOUS";
    private static final Logger LOG = LoggerFactory.getLogger(ProducerIdBlocks.class);

    /** The ids from {@code next} to {@code end - 1}, of a block of {@code size}. */
    private static final class Block {
        private final long end;
        private final int size;
        private long next;

        Block(long first, int size) {
            this.next = first;
            this.end = first + size;
            this.size = size;
        }

        boolean isEmpty() {
            return next == end;
        }

        boolean isRunningOut() {
            return end - next <= size / LOW_FRACTION;
        }
    }

    /** A request that waits for an id. */
    private static final class Waiting {
        private final LongConsumer callback;
        private Shard.Timer timer = () -> {};

        Waiting(LongConsumer callback) {
            this.callback = callback;
        }
    }

    private final Shard shard;
    private final int brokerId;
    private final LongSupplier brokerEpoch;
    private final Forwarding forwarding;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private Block current = new Block(0, 0);
    private @Nullable Block following;
    private boolean isRequesting;

    /** Whether the last request for a block failed; such a failure is logged once until one succeeds. */
    private boolean isFailing;

    /** The end of the last block: later blocks must not begin below it. */
    private long allocatedEnd;

    private long leastId;

    /**
     * Creates an instance without ids; the first call of {@link #next} requests the first block.
     *
     * @param shard that owns it
     * @param brokerEpoch returns the epoch of this broker's registration, or -1; safe on any thread
     */
    public ProducerIdBlocks(Shard shard, int brokerId, LongSupplier brokerEpoch, Forwarding forwarding) {
        this.shard = shard;
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
        this.forwarding = forwarding;
    }

    /**
     * Takes the next id. Safe on any thread.
     *
     * @param callback is called once with the id or {@link #NONE}; on the owner's thread, unless its queue is full
     */
    public void next(LongConsumer callback) {
        shard.dispatch(() -> give(callback), () -> callback.accept(NONE));
    }

    /** Gives up the blocks below an id, also one that is still on its way. */
    void skipBelow(long id) {
        leastId = id;
        if (current.next < id)
            current = new Block(0, 0);
        if (following != null && following.next < id)
            following = null;
    }

    private void give(LongConsumer callback) {
        if (current.isEmpty() && following != null) {
            current = following;
            following = null;
        }
        if (!current.isEmpty())
            callback.accept(current.next++);
        else if (waiting.size() >= MAX_WAITING)
            callback.accept(NONE);
        else
            await(callback);
        requestIfNeeded();
    }

    private void await(LongConsumer callback) {
        Waiting request = new Waiting(callback);
        waiting.add(request);
        request.timer = shard.schedule(MAX_WAIT_MS, () -> {
            if (waiting.remove(request))
                callback.accept(NONE);
        });
    }

    private void requestIfNeeded() {
        if (isRequesting || following != null || !(current.isRunningOut() || !waiting.isEmpty()))
            return;
        isRequesting = true;
        long epoch = brokerEpoch.getAsLong();
        forwarding.forward(ApiKeys.ALLOCATE_PRODUCER_IDS, ApiKeys.ALLOCATE_PRODUCER_IDS.latestVersion(),
                new AllocateProducerIdsRequestData().setBrokerId(brokerId).setBrokerEpoch(epoch), PRINCIPAL,
                ALLOCATION_TIMEOUT_MS, outcome -> shard.dispatch(() -> onOutcome(outcome), () -> {}));
    }

    private void onOutcome(Outcome<ApiMessage> outcome) {
        isRequesting = false;
        switch (outcome) {
            case Outcome.Answered<ApiMessage>(AllocateProducerIdsResponseData response) when response
                    .errorCode() == Errors.NONE.code() ->
                allocated(response.producerIdStart(), response.producerIdLen());
            case Outcome.Answered<ApiMessage>(AllocateProducerIdsResponseData answer) ->
                refused(Errors.forCode(answer.errorCode()).toString());
            case Outcome.Answered<ApiMessage>(var answer) ->
                throw new IllegalStateException("no response to a request for producer ids: " + answer);
            case Outcome.NotDone<ApiMessage>(Errors error, String reason) -> refused(error + ", " + reason);
            case Outcome.Unknown<ApiMessage>(Errors error, String reason) -> refused(error + ", " + reason);
        }
    }

    private void allocated(long first, int size) {
        if (size < 1 || first < allocatedEnd || first > Long.MAX_VALUE - size)
            throw new IllegalStateException("a block of " + size + " producer ids from " + first
                    + ", after one that ended at " + allocatedEnd);
        isFailing = false;
        following = first < leastId ? null : new Block(first, size);
        allocatedEnd = first + size;
        for (int i = waiting.size(); i > 0 && !waiting.isEmpty() && hasIds(); i--) {
            Waiting request = waiting.remove();
            request.timer.cancel();
            give(request.callback);
        }
        requestIfNeeded();
    }

    private boolean hasIds() {
        return !current.isEmpty() || following != null;
    }

    private void refused(String why) {
        if (!isFailing)
            LOG.warn("Failed to allocate a block of producer ids; retrying: {}", why);
        isFailing = true;
        isRequesting = true;
        shard.schedule(RETRY_MS, () -> {
            isRequesting = false;
            requestIfNeeded();
        });
    }

    @Override
    public String toString() {
        return "the producer ids of broker " + brokerId;
    }
}
