package io.tidemark.controller.lifecycle;

import io.tidemark.common.port.Clock;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why brokers are refused, at a bounded rate. Owned by the controller's shard. */
final class RegistrationRefusals {
    /** The least interval between two lines with the same text, in milliseconds. */
    static final long EVERY_MS = 10_000;

    /** The least interval between any two lines, in milliseconds. */
    static final long NEW_EVERY_MS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(RegistrationRefusals.class);

    private final Clock clock;
    private String last = "";
    private long lastNanos;

    RegistrationRefusals(Clock clock) {
        this.clock = clock;
    }

    void log(String sentence) {
        long now = clock.monotonicNanos();
        long pauseMs = sentence.equals(last) ? EVERY_MS : NEW_EVERY_MS;
        if (!last.isEmpty() && now - lastNanos < TimeUnit.MILLISECONDS.toNanos(pauseMs))
            return;
        last = sentence;
        lastNanos = now;
        LOG.warn("{}", sentence);
    }
}
