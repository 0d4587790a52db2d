package io.tidemark.broker.share.state;

import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.coordinator.LogFormat;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.broker.share.StateUpdate;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/**
 * The record format of {@code __share_group_state}, which is that of Kafka 4.4.
 *
 * <pre>
 *   key       type (int16): 0 = snapshot, 1 = update   group id   topic id (uuid)   partition (int32)
 *
 *   snapshot  version (int16) 0   snapshot epoch, state epoch, leader epoch (int32)   start offset (int64)
 *             creation, writing in ms (int64)   [batch]   tagged fields: 0 = delivery complete count (int32),
 *             10004 = leader epoch of the last write and 10005 = last step of a redrive (int32), which Kafka lacks
 *   update    version (int16) 0   snapshot epoch, leader epoch (int32)   start offset (int64), -1 if unchanged
 *             [batch]   tagged fields: 0 as above
 *   batch     first, last offset (int64)   state (int8)   delivery count (int16)
 *             tagged fields: 10003 = end of the pause in ms (int64) and 10006 = reason (UTF-8), which Kafka lacks
 * </pre>
 */
final class ShareLogFormat implements LogFormat<ShareStates, ShareRecord> {
    private static final short SNAPSHOT = 0;
    private static final short UPDATE = 1;
    private static final short VERSION = 0;
    private static final int COUNT_TAG = 0;

    @Override
    public ShareStates empty() {
        return ShareStates.EMPTY;
    }

    @Override
    public ShareStates replay(ShareStates before, ShareRecord record) {
        return replay(before, record, before.endOffset());
    }

    @Override
    public ShareStates replay(ShareStates before, ShareRecord record, long offset) {
        return before.with(record, offset);
    }

    // ---- writing

    @Override
    public ByteBuffer key(ShareRecord record) {
        SharePartitionId partition = record.partition();
        return new FieldWriter().int16(record instanceof ShareRecord.Snapshot ? SNAPSHOT : UPDATE)
                .string(partition.groupId()).uuid(partition.topicId()).int32(partition.partition()).written();
    }

    @Override
    public @Nullable ByteBuffer value(ShareRecord record) {
        return switch (record) {
            case ShareRecord.Snapshot(_, ShareSnapshot state) -> state == null ? null : value(state);
            case ShareRecord.Update(_, int snapshotEpoch, StateUpdate change) -> value(snapshotEpoch, change);
        };
    }

    private static ByteBuffer value(ShareSnapshot state) {
        FieldWriter fields = new FieldWriter().int16(VERSION).int32(state.snapshotEpoch())
                .int32(state.stateEpoch()).int32(state.leaderEpoch()).int64(state.startOffset())
                .int64(state.createdMs()).int64(state.writtenMs());
        writeBatches(fields, state.batches());
        writeTagged(fields, state.deliveryCompleteCount(), state.writerEpoch(), state.redriveStep());
        return fields.written();
    }

    private static ByteBuffer value(int snapshotEpoch, StateUpdate change) {
        FieldWriter fields = new FieldWriter().int16(VERSION).int32(snapshotEpoch).int32(change.leaderEpoch())
                .int64(change.startOffset());
        writeBatches(fields, change.batches());
        writeTagged(fields, change.deliveryCompleteCount(), ShareState.NO_WRITER, ShareState.NO_REDRIVE);
        return fields.written();
    }

    private static void writeBatches(FieldWriter fields, List<StateBatch> batches) {
        fields.varint(batches.size() + 1);
        for (StateBatch each : batches) {
            fields.int64(each.firstOffset()).int64(each.lastOffset()).int8(each.state().id())
                    .int16(each.deliveryCount());
            List<RawTaggedField> tagged = BatchFields.of(each);
            fields.varint(tagged.size());
            tagged.forEach(field -> fields.tagged(field.tag(), ByteBuffer.wrap(field.data())));
        }
    }

    private static void writeTagged(FieldWriter fields, int count, int writerEpoch, int redriveStep) {
        boolean hasCount = count != ShareSnapshot.UNKNOWN_COUNT;
        boolean hasWriter = writerEpoch != ShareState.NO_WRITER;
        boolean hasStep = redriveStep != ShareState.NO_REDRIVE;
        fields.varint((hasCount ? 1 : 0) + (hasWriter ? 1 : 0) + (hasStep ? 1 : 0));
        if (hasCount)
            fields.varint(COUNT_TAG).varint(Integer.BYTES).int32(count);
        if (hasWriter)
            fields.varint(EpochField.WRITER.tag()).varint(Integer.BYTES).int32(writerEpoch);
        if (hasStep)
            fields.varint(EpochField.REDRIVE_STEP.tag()).varint(Integer.BYTES).int32(redriveStep);
    }

    // ---- reading

    @Override
    public @Nullable ShareRecord read(ByteBuffer key, @Nullable ByteBuffer value) {
        FieldReader fields = new FieldReader(key);
        short type = fields.int16();
        if (type != SNAPSHOT && type != UPDATE)
            return null;
        SharePartitionId partition = new SharePartitionId(fields.string(), fields.uuid(), fields.int32());
        if (value == null)
            return type == SNAPSHOT ? new ShareRecord.Snapshot(partition, null) : null;
        FieldReader content = new FieldReader(value);
        short version = content.int16();
        if (version != VERSION)
            throw new IllegalArgumentException("The state of " + partition + " has version " + version + ".");
        return type == SNAPSHOT ? new ShareRecord.Snapshot(partition, snapshot(content))
                : update(partition, content);
    }

    private static ShareSnapshot snapshot(FieldReader fields) {
        int snapshotEpoch = fields.int32();
        int stateEpoch = fields.int32();
        int leaderEpoch = fields.int32();
        long startOffset = fields.int64();
        long createdMs = fields.int64();
        long writtenMs = fields.int64();
        List<StateBatch> batches = batches(fields);
        Map<Integer, Integer> tagged = fields.taggedInt32s();
        return new ShareSnapshot(snapshotEpoch, stateEpoch, leaderEpoch,
                tagged.getOrDefault(EpochField.WRITER.tag(), ShareState.NO_WRITER), startOffset,
                tagged.getOrDefault(COUNT_TAG, ShareSnapshot.UNKNOWN_COUNT),
                createdMs,
                writtenMs, batches,
                tagged.getOrDefault(EpochField.REDRIVE_STEP.tag(), ShareState.NO_REDRIVE));
    }

    private static ShareRecord update(SharePartitionId partition, FieldReader fields) {
        int snapshotEpoch = fields.int32();
        int leaderEpoch = fields.int32();
        long startOffset = fields.int64();
        List<StateBatch> batches = batches(fields);
        return new ShareRecord.Update(partition, snapshotEpoch,
                new StateUpdate(-1, leaderEpoch, startOffset, count(fields), batches));
    }

    private static List<StateBatch> batches(FieldReader fields) {
        return fields.compactArray(() -> BatchFields.read(fields.int64(), fields.int64(), fields.int8(),
                fields.int16(), fields.rawTagged()));
    }

    /** Reads the tagged fields of an update. */
    private static int count(FieldReader fields) {
        return fields.tagged(COUNT_TAG, fields::int32, ShareSnapshot.UNKNOWN_COUNT);
    }
}
