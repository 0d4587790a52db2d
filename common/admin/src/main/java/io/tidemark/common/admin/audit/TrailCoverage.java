package io.tidemark.common.admin.audit;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEvent;
import io.tidemark.common.audit.AuditJson;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.config.key.TopicKeys;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what the trail cannot have: events that are deleted, or were never recorded. It learns that from the trail
 * itself, since an auditor may have no other right.
 */
record TrailCoverage(TrailRanges ranges, AuditQuestion question, Caveats caveats) {
    /** The config of a topic that lists the accesses to record. */
    static final String OPERATIONS_KEY = TopicKeys.AUDIT_OPERATIONS.name();

    private static final String START = "StartAudit";
    private static final String STOP = "StopAudit";

    /** Says how far back the trail reaches. */
    void checkReach() throws CommandException {
        LongSummaryStatistics oldestMs = new LongSummaryStatistics();
        for (TrailPartition partition : TrailPartition.neededFor(question)) {
            PartitionScan scan = ranges.oldestFirst(partition).orElse(null);
            if (scan == null)
                continue;
            Optional<ConsumerRecord<byte[], byte[]>> oldest = scan.first();
            oldest.map(ConsumerRecord::value).flatMap(AuditJson::read)
                    .ifPresent(each -> oldestMs.accept(each.time().toEpochMilli()));
            // No deleted event is later than this append.
            Optional<Instant> first = oldest.map(ConsumerRecord::timestamp).map(Instant::ofEpochMilli);
            if (scan.span().origin() > 0)
                caveats.add("Older %s are deleted%s.".formatted(partition.content(),
                        first.map(each -> "; the oldest that remains is from " + caveats.time(each))
                                .orElse("")),
                        question.period().namesTimeBefore(first.orElse(Instant.MAX)));
        }
        if (oldestMs.getCount() > 0)
            caveats.add("The trail reaches back to " + caveats.time(oldestMs.getMin()) + ".", false);
    }

    /** Names the running brokers that have not begun to record, since the topic outlasts {@code audit.enable}. */
    void checkBrokers(Collection<Integer> running) throws CommandException {
        PartitionScan scan = ranges.newestFirst(TrailPartition.CHANGES, "Audit\"").orElse(null);
        if (scan == null)
            return;
        Map<Integer, AuditEvent> latest = new HashMap<>();
        scan.readUntil(each -> {
            if (List.of(START, STOP).contains(each.entry().action()))
                latest.putIfAbsent(each.nodeId(), each);
            return latest.keySet().containsAll(running);
        });
        for (int broker : running) {
            AuditEvent last = latest.get(broker);
            if (last == null ? scan.hasSeenAll()
                    : last.entry().action().equals(STOP) && question.period().until()
                            .filter(last.time()::isAfter).isEmpty())
                caveats.addGap(
                        ("The trail is off on broker %d%s: it records only changes of the metadata, and needs"
                                + " audit.enable=true.").formatted(broker,
                                        last == null ? "" : " since " + caveats.time(last.time())));
        }
    }

    /**
     * Says if the reads or writes of the question's topic are not recorded, or only since some time.
     *
     * @param configured its {@link #OPERATIONS_KEY}; null if the topic is gone, or the user may not see its configs
     */
    void checkTopic(@Nullable String configured) throws CommandException {
        for (Map.Entry<EventCategory, String> each : List.of(Map.entry(EventCategory.READS, "read"),
                Map.entry(EventCategory.WRITES, "write"))) {
            boolean isNamed = question.categories().contains(each.getKey());
            if (isNamed || (each.getKey() == EventCategory.READS && question.categories().isEmpty()
                    && !question.topic().isEmpty()))
                checkTopic(each.getValue(), configured, isNamed);
        }
    }

    /** @param isNamed whether the question is for these accesses, and not for all that the trail has */
    private void checkTopic(String operation, @Nullable String configured, boolean isNamed)
            throws CommandException {
        if (question.topic().isEmpty()) {
            caveats.add("The trail has the %ss only of topics whose %s includes %1$s.".formatted(operation,
                    OPERATIONS_KEY), false);
            return;
        }
        String accesses = "The %ss of '%s' are ".formatted(operation, question.topic());
        AuditEvent change = lastSwitch(operation).orElse(null);
        if (configured == null && change == null) {
            caveats.add(accesses + "recorded only if its " + OPERATIONS_KEY + " includes " + operation
                    + ". The trail does not show that it does, and the topic's configs cannot be read.",
                    isNamed);
        } else if (configured != null ? !lists(configured, operation)
                : change != null && !lists(change.entry().newValues(), operation)) {
            caveats.add(accesses + "not recorded"
                    + (change == null ? "" : " since " + caveats.time(change.time()))
                    + ": that needs " + operation + " in its " + OPERATIONS_KEY + ".", isNamed);
        } else if (change != null && !question.period().beginsAfter(change.time())) {
            caveats.add(accesses + "recorded since " + caveats.time(change.time()) + ".",
                    isNamed && !isCreation(change.entry())
                            && question.period().namesTimeBefore(change.time()));
        }
    }

    /** Returns the last change that has switched the recording of an operation on or off. */
    private Optional<AuditEvent> lastSwitch(String operation) throws CommandException {
        PartitionScan scan = ranges.newestFirst(TrailPartition.METADATA, OPERATIONS_KEY).orElse(null);
        return scan == null ? Optional.empty()
                : scan.readUntil(each -> each.entry().resource().equals(AuditResource.topic(question.topic()))
                        && lists(each.entry().oldValues(), operation) != lists(each.entry().newValues(),
                                operation));
    }

    private static boolean isCreation(AuditEntry change) {
        return change.newValues().containsKey("id");
    }

    private static boolean lists(Map<String, String> configs, String operation) {
        return lists(configs.getOrDefault(OPERATIONS_KEY, ""), operation);
    }

    private static boolean lists(String operations, String operation) {
        return Stream.of(operations.split(",")).map(String::strip).anyMatch(operation::equals);
    }
}
