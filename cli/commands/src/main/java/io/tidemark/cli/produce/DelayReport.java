package io.tidemark.cli.produce;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.health.HealthFinding;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.port.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to say that records wait for their acknowledgement, and why: once some seconds have passed without one,
 * and again when the reason changes. Owned by one thread, except for {@link #cause}.
 */
final class DelayReport {
    /** An election of a leader takes about two seconds at most; what lasts longer needs an explanation. */
    static final long PATIENCE_MS = 3_000;

    /** The maximum number of findings in a report. */
    private static final int MAX_FINDINGS = 3;

    /** Reads the topic's state, and returns what keeps clients from writing to it. */
    interface TopicCheck {
        List<HealthFinding> outages() throws CommandException;
    }

    private final String topic;
    private final Clock clock;
    private final TopicCheck check;
    private long acknowledged;
    private long progressNanos;
    private @Nullable String reported;
    private volatile List<HealthFinding> lastOutages = List.of();

    DelayReport(String topic, Clock clock, TopicCheck check) {
        this.topic = topic;
        this.clock = clock;
        this.check = check;
        progressNanos = clock.monotonicNanos();
    }

    /** Returns a text for the operator if there is something new to say; called about once a second. */
    Optional<String> update(long nowSent, long nowAcknowledged) {
        if (nowAcknowledged != acknowledged || nowSent == nowAcknowledged) {
            acknowledged = nowAcknowledged;
            progressNanos = clock.monotonicNanos();
            reported = null;
            lastOutages = List.of();
            return Optional.empty();
        }
        long delayMs = TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - progressNanos);
        return delayMs < PATIENCE_MS ? Optional.empty() : explain(nowSent - nowAcknowledged, delayMs);
    }

    private Optional<String> explain(long waiting, long delayMs) {
        String reason;
        String text;
        try {
            List<HealthFinding> outages = check.outages();
            if (!outages.isEmpty())
                lastOutages = outages;
            reason = outages.stream().map(each -> each.code() + each.brokers() + each.partitions().examples())
                    .collect(Collectors.joining());
            text = outages.isEmpty()
                    ? "The partitions of " + topic + " can be written, so their brokers may be busy."
                    : text(outages);
        } catch (CommandException e) {
            reason = "unreadable";
            text = e.getMessage() + ".";
        }
        if (reason.equals(reported))
            return Optional.empty();
        reported = reason;
        return Optional.of("%s for %s without an acknowledgement; still waiting. %s".formatted(
                ConsoleText.count(waiting, "record") + (waiting == 1 ? " has waited" : " have waited"),
                Wording.duration(delayMs), text));
    }

    /** Returns why records have timed out: the outages seen while they waited, or else the present ones. May block. */
    Optional<String> cause() {
        try {
            List<HealthFinding> seen = lastOutages;
            List<HealthFinding> outages = seen.isEmpty() ? check.outages() : seen;
            return outages.isEmpty() ? Optional.empty() : Optional.of(text(outages));
        } catch (CommandException _) {
            return Optional.empty();
        }
    }

    private static String text(List<HealthFinding> outages) {
        return outages.stream().limit(MAX_FINDINGS).map(HealthFinding::text).collect(Collectors.joining(" "));
    }
}
