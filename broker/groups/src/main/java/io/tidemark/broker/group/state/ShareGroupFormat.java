package io.tidemark.broker.group.state;

import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.group.state.ConsumerGroupRecord.GroupEpoch;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import io.tidemark.broker.group.state.ShareGroupRecord.AssignmentChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.EpochChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.MemberChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.StatesChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.TargetChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.TargetCompleted;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The records of a share group in the log, as Kafka's. Each key begins with its version, which is the type, and the
 * group; some go on with a member id. All values have version 0, and compact lengths:
 *
 * <pre>
 *  10  ShareGroupMemberMetadata            rack or null   client id   host   topics
 *  11  ShareGroupMetadata                  epoch (int32)   hash (int64)
 *  12  ShareGroupTargetAssignmentMetadata  epoch (int32)   tag 0: timestamp (int64)
 *  13  ShareGroupTargetAssignmentMember    topics, each with its id and the numbers of partitions (int32)
 *  14  ShareGroupCurrentMemberAssignment   epoch, previous epoch (int32)   phase (int8): always 0   topics as in 13
 *  15  ShareGroupStatePartitionMetadata    initializing, initialized: topics, each with its id, name and the numbers
 *                                          deleting: topics, each with its id and name
 * </pre>
 */
final class ShareGroupFormat {
    static final short FIRST_TYPE = 10;
    static final short LAST_TYPE = 15;

    private static final short MEMBER = FIRST_TYPE;
    private static final short EPOCH = 11;
    private static final short TARGET_EPOCH = 12;
    private static final short TARGET = 13;
    private static final short ASSIGNMENT = 14;
    private static final short STATES = LAST_TYPE;
    private static final short VALUE_VERSION = 0;
    private static final byte STABLE = 0;

    private ShareGroupFormat() {}

    static ByteBuffer key(ShareGroupRecord record) {
        return switch (record) {
            case MemberChanged changed -> key(MEMBER, record).string(changed.memberId()).written();
            case EpochChanged _ -> key(EPOCH, record).written();
            case TargetCompleted _ -> key(TARGET_EPOCH, record).written();
            case TargetChanged changed -> key(TARGET, record).string(changed.memberId()).written();
            case AssignmentChanged changed -> key(ASSIGNMENT, record).string(changed.memberId()).written();
            case StatesChanged _ -> key(STATES, record).written();
        };
    }

    private static FieldWriter key(short type, ShareGroupRecord record) {
        return new FieldWriter().int16(type).string(record.groupId());
    }

    static @Nullable ByteBuffer value(ShareGroupRecord record) {
        FieldWriter fields = new FieldWriter().int16(VALUE_VERSION);
        FieldWriter written = switch (record) {
            case MemberChanged(String _, String _, ShareMember value) ->
                value == null ? null : write(fields, value);
            case EpochChanged(String _, GroupEpoch value) ->
                value == null ? null : fields.int32(value.epoch()).int64(value.topicsHash()).varint(0);
            case TargetCompleted(String _, TargetEpoch value) ->
                value == null ? null : fields.int32(value.epoch()).taggedInt64(value.timestampMs());
            case TargetChanged(String _, String _, PartitionSet value) ->
                value == null ? null : PartitionsFormat.write(fields, value).varint(0);
            case AssignmentChanged(String _, String _, ShareMemberAssignment value) ->
                value == null ? null : write(fields, value);
            case StatesChanged(String _, StoredStates value) -> value == null ? null : write(fields, value);
        };
        return written == null ? null : written.written();
    }

    private static FieldWriter write(FieldWriter fields, ShareMember member) {
        return fields.nullableCompactString(member.rackId()).compactString(member.clientId())
                .compactString(member.clientHost()).compactStrings(member.topics()).varint(0);
    }

    private static FieldWriter write(FieldWriter fields, ShareMemberAssignment assignment) {
        fields.int32(assignment.epoch()).int32(assignment.previousEpoch()).int8(STABLE);
        return PartitionsFormat.write(fields, assignment.partitions()).varint(0);
    }

    private static FieldWriter write(FieldWriter fields, StoredStates states) {
        write(fields, states.initializing(), states.names());
        write(fields, states.initialized(), states.names());
        fields.varint(states.deleting().size() + 1);
        for (Uuid topicId : states.deleting())
            fields.uuid(topicId).compactString(states.names().getOrDefault(topicId, "")).varint(0);
        return fields.varint(0);
    }

    private static void write(FieldWriter fields, PartitionSet partitions, Map<Uuid, String> names) {
        fields.compactArray(partitions.topicIds(), topicId -> fields.uuid(topicId)
                .compactString(names.getOrDefault(topicId, "")).compactInt32s(partitions.numbers(topicId))
                .varint(0));
    }

    // ---- reading

    /** Returns a record by the type of its key and the rest of it; null if the type is not one of these. */
    static @Nullable ShareGroupRecord read(short type, FieldReader key, @Nullable ByteBuffer value) {
        FieldReader fields = value == null ? null : new FieldReader(value);
        if (fields != null && fields.int16() < VALUE_VERSION)
            throw new IllegalArgumentException("A record of a share group has a negative version.");
        return switch (type) {
            case MEMBER -> new MemberChanged(key.string(), key.string(),
                    fields == null ? null : readMember(fields));
            case EPOCH -> new EpochChanged(key.string(),
                    fields == null ? null : new GroupEpoch(fields.int32(), fields.int64()));
            case TARGET_EPOCH -> new TargetCompleted(key.string(),
                    fields == null ? null : new TargetEpoch(fields.int32(), fields.taggedInt64()));
            case TARGET -> new TargetChanged(key.string(), key.string(),
                    fields == null ? null : PartitionsFormat.read(fields));
            case ASSIGNMENT -> new AssignmentChanged(key.string(), key.string(),
                    fields == null ? null : readAssignment(fields));
            case STATES -> new StatesChanged(key.string(), fields == null ? null : readStates(fields));
            default -> null;
        };
    }

    private static ShareMember readMember(FieldReader fields) {
        return new ShareMember(fields.nullableCompactString(), fields.compactString(), fields.compactString(),
                fields.compactArray(fields::compactString));
    }

    private static ShareMemberAssignment readAssignment(FieldReader fields) {
        int epoch = fields.int32();
        int previousEpoch = fields.int32();
        fields.int8();
        return new ShareMemberAssignment(epoch, previousEpoch, PartitionsFormat.read(fields));
    }

    private static StoredStates readStates(FieldReader fields) {
        Map<Uuid, String> names = new HashMap<>();
        PartitionSet initializing = readPartitions(fields, names);
        PartitionSet initialized = readPartitions(fields, names);
        Set<Uuid> deleting = new HashSet<>();
        for (int left = fields.compactCount(); left > 0; left--) {
            Uuid topicId = fields.uuid();
            deleting.add(topicId);
            names.put(topicId, fields.compactString());
            fields.skipTaggedFields();
        }
        return new StoredStates(initializing, initialized, deleting, names);
    }

    private static PartitionSet readPartitions(FieldReader fields, Map<Uuid, String> names) {
        Map<Uuid, List<Integer>> topics = new HashMap<>();
        for (int left = fields.compactCount(); left > 0; left--) {
            Uuid topicId = fields.uuid();
            names.put(topicId, fields.compactString());
            topics.put(topicId, PartitionsFormat.readNumbers(fields));
            fields.skipTaggedFields();
        }
        return PartitionSet.of(topics);
    }
}
