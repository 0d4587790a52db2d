package io.tidemark.broker.share.deadletter;

import io.tidemark.common.port.Clock;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs warnings that would repeat for each letter: one for each subject and minute. Owned by the shard. */
final class RepeatedWarnings {
    static final int EVERY_MS = 60_000;

    /** The most subjects that are logged in that time. */
    static final int MAX_SUBJECTS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(RepeatedWarnings.class);

    private final Clock clock;

    /** When each subject was logged last, the earliest first. */
    private final Map<String, Long> loggedMs = new LinkedHashMap<>();

    RepeatedWarnings(Clock clock) {
        this.clock = clock;
    }

    /** @param subject what the warning is about, such as a group; it begins the line */
    void warn(String subject, String sentences) {
        long nowMs = TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
        Iterator<Long> earliest = loggedMs.values().iterator();
        while (earliest.hasNext() && nowMs - earliest.next() >= EVERY_MS)
            earliest.remove();
        if (loggedMs.size() >= MAX_SUBJECTS || loggedMs.putIfAbsent(subject, nowMs) != null)
            return;
        LOG.warn("{}: {}", subject, sentences);
    }
}
