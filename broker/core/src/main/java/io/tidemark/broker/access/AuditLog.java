package io.tidemark.broker.access;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.audit.AuditSink;
import io.tidemark.common.port.Clock;
import io.tidemark.common.task.LogLimiter;
import io.tidemark.common.text.Printable;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the events of a node: writes those about refusals and changes to its log, and passes all on to the audit trail.
 * The same refusal is logged once per {@value #REPEAT_S} s, with the number of times that it occurred meanwhile. Safe
 * on any thread.
 */
public final class AuditLog {
    /** A logger of its own, so that an operator can send it elsewhere. */
    static final String LOGGER = "io.tidemark.audit";

    static final int REPEAT_S = 60;

    /** The most different refusals that are counted apart; further ones are only counted together. */
    static final int MAX_APART = 1_000;

    /** The longest line about a refusal, which any client can cause. A line about a change is never cut. */
    private static final int MAX_REFUSAL_CHARS = 2_000;

    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);

    /** What makes two refusals the same. */
    private record Refusal(AuditActor actor, String request, AccessRight missing) {}

    private final AuditSink trail;

    private final Consumer<String> refusals;
    private final Consumer<String> changes;
    private final LogLimiter<Refusal> limiter;
    private final Clock clock;
    private final long startMs;
    /** The last period in which each line about a repeated event was logged. */
    private final Map<String, Long> periods = new ConcurrentHashMap<>();

    AuditLog(Clock clock, AuditSink trail) {
        this(clock, trail, LOG::warn, LOG::info);
    }

    AuditLog(Clock clock, AuditSink trail, Consumer<String> refusals, Consumer<String> changes) {
        this.trail = trail;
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
    void refused(KafkaPrincipal principal, InetAddress host, String request, AccessRight missing) {
        AuditEntry entry = AuditEntry
                .of(Kind.REFUSAL, AuditActor.of(principal, host), request,
                        AuditResource.of(missing.type(), missing.name()))
                .withOutcome(Result.DENIED, missing.missingFor(principal));
        trail.record(entry);
        limiter.admit(new Refusal(entry.actor(), request, missing)).ifPresent(repeats -> {
            long others = limiter.takeOverflow();
            if (others > 0)
                refusals.accept(others + " more requests were refused, for too many causes to log each");
            String line = "%s from %s was refused: %s%s".formatted(request, entry.actor().address(),
                    entry.reason(),
                    repeats == 0 ? "" : ", and " + repeats + " times more since the last line");
            refusals.accept(Printable.of(line, MAX_REFUSAL_CHARS));
        });
    }

    /** Records an event. */
    public void record(AuditActor actor, String action, AuditDraft draft) {
        AuditEntry entry = draft.by(actor, action);
        changes.accept(Printable.of(line(entry)));
        if (!draft.isInMetadata() || entry.outcome() != Result.SUCCESS)
            trail.record(entry);
    }

    /** Records an event, unless the client has caused the same one in this period. Many different events cause more. */
    void recordOncePer(Duration period, AuditActor actor, String action, AuditDraft draft) {
        AuditEntry entry = draft.by(actor, action);
        String line = Printable.of(line(entry), MAX_REFUSAL_CHARS);
        Long current = (clock.monotonicMs() - startMs) / period.toMillis();
        if (periods.size() >= MAX_APART)
            periods.clear();
        if (!current.equals(periods.put(line, current))) {
            changes.accept(line);
            trail.record(entry);
        }
    }

    /** Records an event that is too frequent for the node's log. */
    public void recordInTrail(AuditEntry entry) {
        trail.record(entry);
    }

    private static String line(AuditEntry entry) {
        AuditActor actor = entry.actor();
        String outcome = switch (entry.outcome()) {
            case SUCCESS -> "";
            case FAILURE, DENIED -> ", failed: " + entry.reason();
            case UNKNOWN -> ", outcome unknown: " + entry.reason();
        };
        return (actor.address().isEmpty() ? "This broker" : actor.user() + " from " + actor.address()) + ": "
                + entry.action() + " " + entry.details().getOrDefault(AuditDraft.SUMMARY, "") + outcome;
    }
}
