package io.tidemark.common.admin.redrive;

import org.apache.kafka.common.TopicPartition;

/** Where a record is in a log. */
record RecordPlace(TopicPartition partition, long offset) {
    /** Such as {@code orders-3@17}. */
    @Override
    public String toString() {
        return partition + "@" + offset;
    }
}
