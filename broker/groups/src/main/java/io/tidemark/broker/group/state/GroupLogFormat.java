package io.tidemark.broker.group.state;

import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.broker.coordinator.LogFormat;
import java.nio.ByteBuffer;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The record format of {@code __consumer_offsets}. Writes the same bytes as Kafka 4.4, and reads all of Kafka's
 * versions. The version of the key is the record's type.
 */
public final class GroupLogFormat implements LogFormat<GroupsState, GroupRecord> {
    private final OffsetCommitFormat offsets = new OffsetCommitFormat();

    @Override
    public GroupsState empty() {
        return GroupsState.EMPTY;
    }

    @Override
    public GroupsState replay(GroupsState before, GroupRecord record) {
        return before.with(record);
    }

    @Override
    public GroupsState replayInTransaction(GroupsState before, long producerId, GroupRecord record) {
        return before.with(producerId, record);
    }

    @Override
    public GroupsState endTransaction(GroupsState before, long producerId, boolean isCommit) {
        return before.endTransaction(producerId, isCommit);
    }

    @Override
    public ByteBuffer key(GroupRecord record) {
        return switch (record) {
            case GroupRecord.OffsetCommitted committed ->
                OffsetCommitFormat.key(committed.groupId(), committed.partition());
            case GroupRecord.OffsetDeleted deleted ->
                OffsetCommitFormat.key(deleted.groupId(), deleted.partition());
            case GroupRecord.GroupStored stored -> GroupMetadataFormat.key(stored.groupId());
            case GroupRecord.GroupDeleted deleted -> GroupMetadataFormat.key(deleted.groupId());
            case ConsumerGroupRecord ofConsumers -> ConsumerGroupFormat.key(ofConsumers);
            case StreamsGroupRecord ofStreams -> StreamsGroupFormat.key(ofStreams);
            case ShareGroupRecord ofShares -> ShareGroupFormat.key(ofShares);
        };
    }

    @Override
    public @Nullable ByteBuffer value(GroupRecord record) {
        return switch (record) {
            case GroupRecord.OffsetCommitted committed -> OffsetCommitFormat.value(committed.offset());
            case GroupRecord.GroupStored stored -> GroupMetadataFormat.value(stored.group());
            case GroupRecord.OffsetDeleted _ -> null;
            case GroupRecord.GroupDeleted _ -> null;
            case ConsumerGroupRecord ofConsumers -> ConsumerGroupFormat.value(ofConsumers);
            case StreamsGroupRecord ofStreams -> StreamsGroupFormat.value(ofStreams);
            case ShareGroupRecord ofShares -> ShareGroupFormat.value(ofShares);
        };
    }

    @Override
    public @Nullable GroupRecord read(ByteBuffer key, @Nullable ByteBuffer value) {
        FieldReader fields = new FieldReader(key);
        short version = fields.int16();
        if (version < 0)
            throw new IllegalArgumentException("A key has version " + version + ".");
        if (version <= OffsetCommitFormat.LAST_KEY_VERSION)
            return offset(fields.string(), offsets.readPartition(fields), value);
        if (version == GroupMetadataFormat.KEY_VERSION)
            return group(fields.string(), value);
        if (version >= ShareGroupFormat.FIRST_TYPE && version <= ShareGroupFormat.LAST_TYPE)
            return ShareGroupFormat.read(version, fields, value);
        GroupRecord ofConsumers = ConsumerGroupFormat.read(version, fields, value);
        return ofConsumers != null ? ofConsumers : StreamsGroupFormat.read(version, fields, value);
    }

    private GroupRecord offset(String groupId, TopicPartition partition, @Nullable ByteBuffer value) {
        return value == null ? new GroupRecord.OffsetDeleted(groupId, partition)
                : new GroupRecord.OffsetCommitted(groupId, partition, offsets.readValue(value));
    }

    private static GroupRecord group(String groupId, @Nullable ByteBuffer value) {
        return value == null ? new GroupRecord.GroupDeleted(groupId)
                : new GroupRecord.GroupStored(groupId, GroupMetadataFormat.readValue(value));
    }
}
