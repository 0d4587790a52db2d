package io.tidemark.broker.group.state;

import io.tidemark.broker.group.committed.CommittedOffset;
import org.apache.kafka.common.TopicPartition;

/** A record of the topic {@code __consumer_offsets}. */
public sealed interface GroupRecord
        permits GroupRecord.OffsetCommitted, GroupRecord.OffsetDeleted, GroupRecord.GroupStored,
        GroupRecord.GroupDeleted, ConsumerGroupRecord, ShareGroupRecord, StreamsGroupRecord {
    /** The group of the record. */
    String groupId();

    /** An offset was committed. */
    record OffsetCommitted(String groupId, TopicPartition partition, CommittedOffset offset)
            implements
                GroupRecord {}

    /** The tombstone of an offset that was deleted or has expired. */
    record OffsetDeleted(String groupId, TopicPartition partition) implements GroupRecord {}

    /** A classic group was stored, with new assignments or as empty. */
    record GroupStored(String groupId, StoredGroup group) implements GroupRecord {}

    /** The tombstone of a classic group. */
    record GroupDeleted(String groupId) implements GroupRecord {}
}
