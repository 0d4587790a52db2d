package io.tidemark.broker.share.state;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongUnaryOperator;

/**
 * Finds requests that their senders have given up: those of an earlier round than another one that has arrived. It has
 * the newest round of each broker, for as long as this process runs, since requests cannot outlive its connections.
 * Thread-safe.
 */
final class RequestRounds {
    private record Round(long brokerEpoch, long number) {
        boolean isBefore(Round other) {
            return brokerEpoch == other.brokerEpoch ? number < other.number : brokerEpoch < other.brokerEpoch;
        }
    }

    private final LongUnaryOperator brokerEpochs;
    private final Map<Integer, Round> newest = new ConcurrentHashMap<>();

    /** @param brokerEpochs returns the epoch of a broker according to the metadata; -1 if there is no such broker */
    RequestRounds(LongUnaryOperator brokerEpochs) {
        this.brokerEpochs = brokerEpochs;
    }

    /**
     * Returns whether the sender may still wait for this request. Must be called in the step that carries it out, so that
     * no later request for the same share partition comes in between.
     */
    boolean isCurrent(RequestOrder order) {
        // An epoch that this broker does not know yet is refused, too: the sender repeats the request.
        long knownEpoch = brokerEpochs.applyAsLong(order.brokerId());
        if (knownEpoch < 0 || order.brokerEpoch() > knownEpoch)
            return false;
        Round round = new Round(order.brokerEpoch(), order.round());
        Round latest = newest.merge(order.brokerId(), round,
                (known, arrived) -> known.isBefore(arrived) ? arrived : known);
        return !round.isBefore(latest);
    }
}
