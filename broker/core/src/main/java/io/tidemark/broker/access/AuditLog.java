package io.tidemark.broker.access;

import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.port.Clock;
import io.tidemark.common.task.LogLimiter;
import io.tidemark.common.text.Printable;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs who was refused what, and who changed the cluster. The same refusal is logged once per {@value #REPEAT_S} s,
 * with the number of times that it occurred meanwhile. Safe on any thread.
 */
final class AuditLog {
    /** A logger of its own, so that an operator can send it elsewhere. */
    static final String LOGGER = "io.tidemark.audit";

    static final int REPEAT_S = 60;

    /** The most different refusals that are counted apart; further ones are only counted together. */
    static final int MAX_APART = 1_000;

    /** The longest line about a refusal, which any client can cause. A line about a change is never cut. */
    private static final int MAX_REFUSAL_CHARS = 2_000;

    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);

    /** What makes two refusals the same. */
    private record Refusal(KafkaPrincipal principal, InetAddress host, String request, AccessRight missing) {}

    private final Consumer<String> refusals;
    private final Consumer<String> changes;
    private final LogLimiter<Refusal> limiter;
    private final Clock clock;
    private final long startMs;
    /** The last period in which each line about a repeated event was logged. */
    private final Map<String, Long> periods = new ConcurrentHashMap<>();

    AuditLog(Clock clock) {
        this(clock, LOG::warn, LOG::info);
    }

    AuditLog(Clock clock, Consumer<String> refusals, Consumer<String> changes) {
        this.refusals = refusals;
        this.changes = changes;
        this.clock = clock;
        startMs = clock.monotonicMs();
        limiter = new LogLimiter<>(clock, TimeUnit.SECONDS.toMillis(REPEAT_S), MAX_APART);
    }

    /**
     * Logs that a client lacks a right which its request needs.
     *
     * @param request the name of the API
     */
    void refused(ClientAccess access, String request, AccessRight missing) {
        limiter.admit(new Refusal(access.principal(), access.host(), request, missing)).ifPresent(repeats -> {
            long others = limiter.takeOverflow();
            if (others > 0)
                refusals.accept(others + " more requests were refused, for too many causes to log each");
            String line = "%s from %s was refused: %s%s".formatted(request, access.host().getHostAddress(),
                    missing.missingFor(access.principal()),
                    repeats == 0 ? "" : ", and " + repeats + " times more since the last line");
            refusals.accept(Printable.of(line, MAX_REFUSAL_CHARS));
        });
    }

    /** Logs an event, unless the client has caused the same one in this period. Many different events cause more lines. */
    void did(ClientAccess client, String event, Duration period) {
        String line = actor(client.principal(), client.host()) + ": " + event;
        if (period.isZero()) {
            changes.accept(Printable.of(line));
            return;
        }
        line = Printable.of(line, MAX_REFUSAL_CHARS);
        Long current = (clock.monotonicMs() - startMs) / period.toMillis();
        if (periods.size() >= MAX_APART)
            periods.clear();
        if (!current.equals(periods.put(line, current)))
            changes.accept(line);
    }

    /** Logs one line for each change that a client makes. */
    void changed(ClientAccess client, String request, Stream<String> all) {
        changed(actor(client.principal(), client.host()), request, all);
    }

    /** Logs one line for each change. */
    void changed(String actor, String request, Stream<String> all) {
        all.forEach(each -> changes.accept(Printable.of(actor + ": " + request + " " + each)));
    }

    static String actor(KafkaPrincipal principal, InetAddress host) {
        return AccessSettings.plain(principal) + " from " + host.getHostAddress();
    }
}
