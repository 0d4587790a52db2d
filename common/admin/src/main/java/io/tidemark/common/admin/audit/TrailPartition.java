package io.tidemark.common.admin.audit;

import io.tidemark.common.audit.AuditTopic;
import java.util.List;
import java.util.stream.Stream;

/** What each partition of the trail holds. */
enum TrailPartition {
    METADATA(AuditTopic.METADATA_PARTITION, "changes of the metadata"), //
    CHANGES(AuditTopic.CHANGES_PARTITION, "changes of offsets, records and schemas"), //
    ACCESS(AuditTopic.ACCESS_PARTITION, "reads, writes and logins"), //
    FAILURES(AuditTopic.FAILURES_PARTITION, "refusals and failures");

    private final int number;
    private final String content;

    TrailPartition(int number, String content) {
        this.number = number;
        this.content = content;
    }

    int number() {
        return number;
    }

    String content() {
        return content;
    }

    static List<TrailPartition> neededFor(AuditQuestion question) {
        return Stream.of(values()).filter(each -> each.isNeededFor(question)).toList();
    }

    /** Every question needs the partitions of changes, since they also have the reports of lost events. */
    private boolean isNeededFor(AuditQuestion question) {
        return switch (this) {
            case METADATA, CHANGES -> true;
            case ACCESS -> Stream.of(EventCategory.READS, EventCategory.WRITES, EventCategory.LOGINS)
                    .anyMatch(question::asksFor);
            case FAILURES -> Stream.of(EventCategory.values()).filter(question::asksFor)
                    .anyMatch(each -> each != EventCategory.READS && each != EventCategory.WRITES);
        };
    }
}
