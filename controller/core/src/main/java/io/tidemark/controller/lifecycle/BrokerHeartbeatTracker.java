package io.tidemark.controller.lifecycle;

import io.tidemark.controller.call.CallerConnection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of registered brokers, ordered by their last contact. Has no clock: all times are arguments. Bounded by
 * the number of registered brokers. Owned by the controller's shard.
 */
final class BrokerHeartbeatTracker {
    private final long timeoutNanos;
    private final long confirmNanos;
    private final LongSupplier extraNanos;

    /** By broker id; the one with the oldest contact comes first. */
    private final SequencedMap<Integer, BrokerHeartbeatState> byContact = new LinkedHashMap<>();

    /**
     * Creates an empty set.
     *
     * @param timeoutNanos a broker without contact for so long is suspected
     * @param confirmNanos the session ends if there is still no contact so long after the suspicion: this process
     *     itself may have been paused, with the brokers' heartbeats unread
     * @param extraNanos the time that every broker gets beyond the timeout
     */
    BrokerHeartbeatTracker(long timeoutNanos, long confirmNanos, LongSupplier extraNanos) {
        this.extraNanos = extraNanos;
        this.timeoutNanos = timeoutNanos;
        this.confirmNanos = confirmNanos;
    }

    /** Returns how long a broker may be without contact. */
    long timeoutNanos() {
        return timeoutNanos;
    }

    Collection<BrokerHeartbeatState> all() {
        return byContact.values();
    }

    @Nullable
    BrokerHeartbeatState find(int brokerId, long brokerEpoch) {
        BrokerHeartbeatState state = byContact.get(brokerId);
        return state == null || state.brokerEpoch() != brokerEpoch ? null : state;
    }

    /**
     * Begins a session, which replaces any earlier one of the broker.
     *
     * @param nowNanos the current time, or an earlier one if the broker is known to have been silent and no other
     *     session has an older contact
     */
    BrokerHeartbeatState begin(int brokerId, long brokerEpoch, long mustReach, long nowNanos) {
        BrokerHeartbeatState state = new BrokerHeartbeatState(brokerId, brokerEpoch, mustReach, nowNanos);
        byContact.remove(brokerId);
        byContact.put(brokerId, state);
        return state;
    }

    /** Records a contact with the broker of this session. */
    void touch(BrokerHeartbeatState state, @Nullable CallerConnection by, long nowNanos) {
        byContact.remove(state.brokerId());
        byContact.put(state.brokerId(), state);
        state.onContact(by, nowNanos);
    }

    /** Continues a session that has just expired, so that it expires again at a later time. */
    void extend(BrokerHeartbeatState expired, long nowNanos, long untilNanos) {
        expired.extend(nowNanos, untilNanos - confirmNanos);
        byContact.putFirst(expired.brokerId(), expired);
    }

    /** Returns the ids of the brokers that are not overdue. */
    Set<Integer> responsive(long nowNanos) {
        return byContact.values().stream()
                .filter(each -> !each.isExtended()
                        && nowNanos - each.contactNanos() < timeoutNanos + extraNanos.getAsLong())
                .map(BrokerHeartbeatState::brokerId).collect(Collectors.toSet());
    }

    void end(int brokerId) {
        byContact.remove(brokerId);
    }

    void endAll() {
        byContact.clear();
    }

    /** Handles the end of a connection; returns the sessions of the brokers that used it last. */
    List<BrokerHeartbeatState> onDisconnect(CallerConnection connection) {
        List<BrokerHeartbeatState> cut = new ArrayList<>();
        for (BrokerHeartbeatState each : byContact.values()) {
            if (Objects.equals(each.connection(), connection)) {
                each.onDisconnect();
                cut.add(each);
            }
        }
        return cut;
    }

    /**
     * Suspects the brokers whose contact is too old, and ends the sessions of those that stayed suspected.
     *
     * @return the sessions that ended
     */
    List<BrokerHeartbeatState> expire(long nowNanos) {
        List<BrokerHeartbeatState> silent = new ArrayList<>();
        for (Iterator<BrokerHeartbeatState> all = byContact.values().iterator(); all.hasNext();) {
            BrokerHeartbeatState each = all.next();
            if (nowNanos - each.contactNanos() < timeoutNanos)
                break;
            if (!each.isSuspected()) {
                each.suspect(nowNanos + extraNanos.getAsLong());
                continue;
            }
            if (nowNanos - each.suspectedNanos() < confirmNanos)
                continue;
            // The cause of a silence, such as congestion, may have been measured only since the suspicion.
            long endNanos = each.contactNanos() + timeoutNanos + extraNanos.getAsLong();
            if (endNanos > nowNanos) {
                each.suspect(endNanos);
            } else {
                all.remove();
                silent.add(each);
            }
        }
        return silent;
    }

    /** Returns the time until the next broker may have to be suspected or its session ended; empty without sessions. */
    OptionalLong nanosToNextCheck(long nowNanos) {
        long soonest = timeoutNanos;
        for (BrokerHeartbeatState each : byContact.values()) {
            soonest = Math.min(soonest, each.isSuspected()
                    ? each.suspectedNanos() + confirmNanos - nowNanos
                    : each.contactNanos() + timeoutNanos - nowNanos);
            if (!each.isSuspected())
                break;
        }
        return byContact.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Math.max(0, soonest));
    }
}
