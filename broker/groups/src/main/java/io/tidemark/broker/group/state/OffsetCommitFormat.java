package io.tidemark.broker.group.state;

import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.group.committed.CommittedOffset;
import java.nio.ByteBuffer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * A committed offset in the log, as Kafka's OffsetCommitKey and OffsetCommitValue.
 *
 * <pre>
 *   key         version (int16) 0 or 1   group   topic   partition (int32)
 *
 *   value       version (int16)   offset (int64)
 *     3, 4      leader epoch (int32)
 *     all       metadata   commit timestamp (int64)
 *     1         expire timestamp (int64)
 *     4         tagged fields: 0 = topic id, 1000 = last copied offset (int64), which Kafka does not have
 * </pre>
 */
final class OffsetCommitFormat {
    static final short LAST_KEY_VERSION = 1;

    private static final short WITH_EXPIRE_TIMESTAMP = 1;
    private static final short WITH_LEADER_EPOCH = 3;
    private static final short WITH_TAGGED_FIELDS = 4;
    private static final int TOPIC_ID_TAG = 0;
    private static final int LAST_COPIED_TAG = 1_000;
    private static final int TOPIC_ID_BYTES = 16;

    /** The longest metadata that is shared: the interner keeps values that no budget counts any more. */
    private static final int MAX_SHARED_CHARS = 64;

    private final ValueInterner recurring = new ValueInterner();

    static ByteBuffer key(String groupId, TopicPartition partition) {
        return new FieldWriter().int16(LAST_KEY_VERSION).string(groupId).string(partition.topic())
                .int32(partition.partition()).written();
    }

    /** Only version 1 has an expire timestamp; it lacks the fields of later versions. */
    static ByteBuffer value(CommittedOffset offset) {
        return offset.expireTimestampMs() == CommittedOffset.NO_TIMESTAMP ? newest(offset)
                : new FieldWriter().int16(WITH_EXPIRE_TIMESTAMP).int64(offset.offset())
                        .string(offset.metadata()).int64(offset.commitTimestampMs())
                        .int64(offset.expireTimestampMs()).written();
    }

    private static ByteBuffer newest(CommittedOffset offset) {
        FieldWriter fields = new FieldWriter().int16(WITH_TAGGED_FIELDS).int64(offset.offset())
                .int32(offset.leaderEpoch()).compactString(offset.metadata())
                .int64(offset.commitTimestampMs());
        boolean hasTopicId = !offset.topicId().equals(Uuid.ZERO_UUID);
        fields.varint((hasTopicId ? 1 : 0) + (offset.isOnCopy() ? 1 : 0));
        if (hasTopicId)
            fields.varint(TOPIC_ID_TAG).varint(TOPIC_ID_BYTES).uuid(offset.topicId());
        if (offset.isOnCopy())
            fields.varint(LAST_COPIED_TAG).varint(Long.BYTES).int64(offset.lastCopiedOffset());
        return fields.written();
    }

    /** Reads a key after its version. */
    TopicPartition readPartition(FieldReader key) {
        return new TopicPartition(recurring.intern(key.string()), key.int32());
    }

    CommittedOffset readValue(ByteBuffer value) {
        FieldReader fields = new FieldReader(value);
        short version = fields.int16();
        if (version < 0 || version > WITH_TAGGED_FIELDS)
            throw new IllegalArgumentException("A committed offset has version " + version + ".");
        long offset = fields.int64();
        int leaderEpoch = version >= WITH_LEADER_EPOCH ? fields.int32() : CommittedOffset.NO_LEADER_EPOCH;
        String metadata = version >= WITH_TAGGED_FIELDS ? fields.compactString() : fields.string();
        long committed = fields.int64();
        long expires = version == WITH_EXPIRE_TIMESTAMP ? fields.int64() : CommittedOffset.NO_TIMESTAMP;
        Uuid topicId = Uuid.ZERO_UUID;
        long lastCopied = CommittedOffset.NOT_ON_COPY;
        for (int left = version >= WITH_TAGGED_FIELDS ? fields.varint() : 0; left > 0; left--) {
            int tag = fields.varint();
            int size = fields.varint();
            switch (tag) {
                case TOPIC_ID_TAG -> topicId = fields.uuid();
                case LAST_COPIED_TAG -> lastCopied = fields.int64();
                default -> fields.skip(size);
            }
        }
        return new CommittedOffset(offset, leaderEpoch,
                metadata.length() <= MAX_SHARED_CHARS ? recurring.intern(metadata) : metadata, committed,
                expires,
                recurring.intern(topicId), lastCopied);
    }
}
