package io.tidemark.common.admin.audit;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.SearchCursor.Span;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditTopic;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Searches the partitions of the trail for one question, each from its end, a step at a time in turn.
 *
 * <p>An event can be appended long after its time, but not before it. So the search of a partition ends at the first
 * record that was appended before the period, or before the time at which the answer is cut. It cannot skip the records
 * that were appended after the period.
 */
final class TrailSearch {
    /** How far the clock of the node that records an event may be ahead of that of the partition's leader. */
    static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    /** A name that JSON spells as it is, and that no writer shortens. */
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\w.:@=, -]{1,250}");

    private final AuditQuestion question;
    private final NewestEvents found;
    private final Caveats caveats;
    private final Map<TrailPartition, PartitionScan> scans = new EnumMap<>(TrailPartition.class);
    private final LongSummaryStatistics lossesMs = new LongSummaryStatistics();
    private long lost;
    private boolean isLossUncounted;
    private boolean mayLackAttempts;
    private long unreadable;

    TrailSearch(AuditQuestion question, NewestEvents found, Caveats caveats) {
        this.question = question;
        this.found = found;
        this.caveats = caveats;
    }

    void run(TrailRanges ranges) throws CommandException {
        for (TrailPartition each : TrailPartition.neededFor(question))
            ranges.ofPeriod(each, requiredText(each)).ifPresentOrElse(scan -> scans.put(each, scan),
                    () -> caveats.addGap("The %s were not searched: partition %d of %s is unavailable."
                            .formatted(each.content(), each.number(), AuditTopic.NAME)));
        for (boolean hasStepped = true; hasStepped;) {
            hasStepped = false;
            for (PartitionScan each : scans.values()) {
                if (isUnfinished(each.span()) && each.mayStep()) {
                    each.step().forEach(this::add);
                    hasStepped = true;
                }
            }
        }
        scans.forEach(this::reportOmissions);
        reportTotals();
    }

    /** Lets the leader skip most of the largest partition, whose events have the exact name of their topic and user. */
    private String requiredText(TrailPartition partition) {
        return Stream.of(question.topic(), question.user())
                .filter(name -> partition == TrailPartition.ACCESS && PLAIN_NAME.matcher(name).matches())
                .findFirst().orElse("");
    }

    private boolean isUnfinished(Span span) {
        return span.left() > 0 && found.cutAt().filter(cut -> span.horizonMs().isPresent()
                && span.horizonMs().getAsLong() < cut.minus(CLOCK_SKEW).toEpochMilli()).isEmpty();
    }

    private void add(ConsumerRecord<byte[], byte[]> record) {
        StoredEvent event = Optional.ofNullable(record.value()).flatMap(StoredEvent::read).orElse(null);
        if (event == null) {
            unreadable++;
            return;
        }
        Instant time = event.event().time();
        // A loss is reported afterwards, so one after the period may be of events within it.
        if (event.entry().kind() == Kind.LOSS && !question.period().beginsAfter(time))
            addLoss(event.entry(), time);
        if (question.period().includes(time) && question.matches(event.entry()))
            found.add(event);
    }

    private void addLoss(AuditEntry loss, Instant time) {
        if (!question.isAffectedBy(loss)) {
            mayLackAttempts = true;
            return;
        }
        lossesMs.accept(time.toEpochMilli());
        lost += loss.count();
        isLossUncounted |= loss.count() == 0;
    }

    private void reportOmissions(TrailPartition partition, PartitionScan scan) {
        scan.skipped().forEach(each -> caveats.addGap(each + "."));
        if (isUnfinished(scan.span()))
            caveats.addGap("The %s%s were not searched. %s.".formatted(partition.content(),
                    scan.span().horizonMs()
                            .stream().mapToObj(each -> " before " + caveats.time(each)).findFirst()
                            .orElse(""),
                    scan.obstacle()));
    }

    private void reportTotals() {
        if (lossesMs.getCount() > 0)
            caveats.addGap("The trail %s, which it reported %s%s.".formatted(
                    lost == 0 ? "may have lost an unknown number of events"
                            : "has lost " + (isLossUncounted ? "at least " : "")
                                    + ConsoleText.count(lost, "event"),
                    lossesMs.getCount() == 1 ? "at " : "between " + caveats.time(lossesMs.getMin()) + " and ",
                    caveats.time(lossesMs.getMax())));
        else if (mayLackAttempts)
            caveats.add(
                    "A broker may have lost events. No such change is missing, but a failed attempt may be.",
                    false);
        if (unreadable > 0)
            caveats.addGap("Skipped " + ConsoleText.count(unreadable, "record")
                    + " that this release cannot read as events.");
    }
}
