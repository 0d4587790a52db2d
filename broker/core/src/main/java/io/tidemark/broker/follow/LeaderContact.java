package io.tidemark.broker.follow;

import io.tidemark.common.port.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which leaders do not answer the fetches of this broker: what it knows of others while no controller tells it.
 * Logs each of them once when it is lost, and once when it answers again. Bounded by the number of brokers. Safe on any
 * thread.
 */
public final class LeaderContact {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderContact.class);

    private final Clock clock;

    /** The time of the first failure since the last answer. */
    private final Map<Integer, Long> failingSinceNanos = new ConcurrentHashMap<>();

    public LeaderContact(Clock clock) {
        this.clock = clock;
    }

    /** Called when a leader could not be reached, or its connection has closed. */
    void failed(int leader, String why) {
        if (failingSinceNanos.putIfAbsent(leader, clock.monotonicNanos()) == null)
            LOG.info("Lost the connection to broker {}, which leads partitions that this broker follows: {}",
                    leader, why);
        else
            LOG.debug("Broker {} is not responding: {}", leader, why);
    }

    void answered(int leader) {
        if (failingSinceNanos.isEmpty())
            return;
        Long sinceNanos = failingSinceNanos.remove(leader);
        if (sinceNanos != null)
            LOG.info("Broker {} is responding again after {} ms", leader,
                    TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - sinceNanos));
    }

    /** Called when nothing is fetched from a broker any more. */
    void clear(int leader) {
        if (!failingSinceNanos.isEmpty())
            failingSinceNanos.remove(leader);
    }

    /** Returns the leaders that do not answer, each with the milliseconds since its first failure. */
    public Map<Integer, Long> silentMs() {
        Map<Integer, Long> silent = new ConcurrentHashMap<>(failingSinceNanos);
        long nowNanos = clock.monotonicNanos();
        silent.replaceAll((_, sinceNanos) -> TimeUnit.NANOSECONDS.toMillis(nowNanos - sinceNanos));
        return silent;
    }
}
