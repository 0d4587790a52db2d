package io.tidemark.broker.net.usage;

import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * The usage of a bounded number of users, and the sum of all others. Safe on any thread.
 *
 * <p>Idle users are only removed when there is no room, since Prometheus misses what a series has counted before its
 * first scrape.
 */
public final class UsageByUser implements MetricSource {
    /** No user has this label, since theirs have a colon. */
    static final String OTHERS = "other";
    static final int MAX_LABEL_CHARS = 500;
    static final long IDLE_MS = TimeUnit.HOURS.toMillis(1);

    private final Clock clock;
    private final Map<String, UserUsage> named = new ConcurrentHashMap<>();
    /** Nobody waits for it. */
    private final Semaphore room;
    private final UserUsage others;

    public UsageByUser(int maxUsers, Clock clock) {
        this.clock = clock;
        room = new Semaphore(maxUsers);
        others = new UserUsage(clock.monotonicMs());
    }

    UserUsage of(KafkaPrincipal principal) {
        // The toString of a plug-in's principal may show more than its name.
        String label = principal.getPrincipalType() + ":" + principal.getName();
        UserUsage usage = named.get(label);
        if (usage != null)
            return usage;
        if (label.length() > MAX_LABEL_CHARS || !room.tryAcquire())
            return others;
        UserUsage added = new UserUsage(clock.monotonicMs());
        usage = named.putIfAbsent(label, added);
        if (usage == null)
            return added;
        room.release();
        return usage;
    }

    Clock clock() {
        return clock;
    }

    @Override
    public void addTo(MetricPage page) {
        long nowMs = clock.monotonicMs();
        boolean isFull = room.availablePermits() == 0;
        add(page, others.read(nowMs), OTHERS);
        named.forEach((label, usage) -> {
            add(page, usage.read(nowMs), label);
            if (isFull && usage.idleMs(nowMs) >= IDLE_MS) {
                named.remove(label);
                usage.markAsRemoved();
                room.release();
            }
        });
    }

    private static void add(MetricPage page, UserUsage.Totals totals, String... user) {
        page.counter("tidemark_user_produced_bytes_total", "Bytes of a user's Produce requests.", "user")
                .add(totals.producedBytes(), user);
        page.counter("tidemark_user_consumed_bytes_total",
                "Bytes of the responses to a user's fetches and searches.", "user")
                .add(totals.consumedBytes(), user);
        page.counter("tidemark_user_throttled_seconds_total",
                "Time in which a quota delayed at least one of a user's clients.", "user")
                .add(totals.throttledMs() / 1000.0, user);
    }
}
