package io.tidemark.common.audit;

import org.apache.kafka.common.resource.ResourceType;

/**
 * The topic of the audit trail. {@code retention.bytes} applies to each partition, so the kinds of events have
 * partitions of their own: a flood of one kind cannot displace another.
 */
public final class AuditTopic {
    public static final String NAME = "__tidemark_audit";
    /** The changes of the metadata, in the order of their commits, and the reports of their loss. */
    public static final int METADATA_PARTITION = 0;
    /** All other changes that have or may have taken effect, and the reports of lost events. */
    public static final int CHANGES_PARTITION = 1;
    /** Reads, writes and logins. */
    public static final int ACCESS_PARTITION = 2;
    /** Refusals, failed logins and failed changes, which any client can cause. */
    public static final int FAILURES_PARTITION = 3;
    public static final int PARTITIONS = 4;
    /** Its {@code max.message.bytes}, which has room for the largest event. */
    public static final int MAX_BATCH_BYTES = 8 << 20;

    private AuditTopic() {}

    public static boolean is(String topic) {
        return NAME.equals(topic);
    }

    public static boolean is(ResourceType type, String name) {
        return type == ResourceType.TOPIC && is(name);
    }
}
