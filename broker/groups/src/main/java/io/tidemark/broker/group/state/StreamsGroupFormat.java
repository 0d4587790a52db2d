package io.tidemark.broker.group.state;

import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import io.tidemark.broker.group.state.StreamsGroupRecord.MemberTasksChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.StreamsEpoch;
import io.tidemark.broker.group.state.StreamsGroupRecord.StreamsEpochChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.StreamsMemberChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.TargetTasksChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.TargetTasksCompleted;
import io.tidemark.broker.group.state.StreamsGroupRecord.TopologyChanged;
import java.nio.ByteBuffer;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The records of a streams group in the log, as Kafka's. Each key begins with its version, which is the type, and the
 * group; some go on with a member id. All values have version 0, and compact lengths:
 *
 * <pre>
 *  17  StreamsGroupMetadata                  epoch (int32)   hash (int64)
 *                                            tag 0: epoch of the validated topology (int32)   tag 1: configs
 *  19  StreamsGroupMemberMetadata            instance, rack (or null)   client id   host   rebalance timeout (int32)
 *                                            topology epoch (int32)   process id   endpoint or null   client tags
 *  20  StreamsGroupTargetAssignmentMetadata  epoch (int32)   tag 0: timestamp (int64)
 *  21  StreamsGroupTargetAssignmentMember    active, standby, warm-up tasks; see {@link TasksFormat}
 *  22  StreamsGroupCurrentMemberAssignment   epoch, previous epoch (int32)   state (int8)   tasks, revoked tasks
 *  23  StreamsGroupTopology                  see {@link TopologyFormat}
 * </pre>
 */
final class StreamsGroupFormat {
    private static final short EPOCH = 17;
    private static final short MEMBER = 19;
    private static final short TARGET_EPOCH = 20;
    private static final short TARGET = 21;
    private static final short TASKS = 22;
    private static final short TOPOLOGY = 23;
    private static final short VALUE_VERSION = 0;
    private static final int VALIDATED_TAG = 0;
    private static final int CONFIGS_TAG = 1;
    private static final int NOT_VALIDATED = -1;
    /** Precedes a structure that may be null. */
    private static final byte PRESENT = 1;
    private static final byte ABSENT = -1;

    private StreamsGroupFormat() {}

    static ByteBuffer key(StreamsGroupRecord record) {
        return switch (record) {
            case StreamsEpochChanged _ -> key(EPOCH, record).written();
            case StreamsMemberChanged changed -> key(MEMBER, record).string(changed.memberId()).written();
            case TargetTasksCompleted _ -> key(TARGET_EPOCH, record).written();
            case TargetTasksChanged changed -> key(TARGET, record).string(changed.memberId()).written();
            case MemberTasksChanged changed -> key(TASKS, record).string(changed.memberId()).written();
            case TopologyChanged _ -> key(TOPOLOGY, record).written();
        };
    }

    private static FieldWriter key(short type, StreamsGroupRecord record) {
        return new FieldWriter().int16(type).string(record.groupId());
    }

    static @Nullable ByteBuffer value(StreamsGroupRecord record) {
        FieldWriter fields = new FieldWriter().int16(VALUE_VERSION);
        FieldWriter written = switch (record) {
            case StreamsEpochChanged changed ->
                changed.value() == null ? null : write(fields, changed.value());
            case StreamsMemberChanged changed ->
                changed.value() == null ? null : write(fields, changed.value());
            case TargetTasksCompleted completed -> completed.value() == null ? null
                    : fields.int32(completed.value().epoch()).taggedInt64(completed.value().timestampMs());
            case TargetTasksChanged changed ->
                changed.value() == null ? null : TasksFormat.write(fields, changed.value()).varint(0);
            case MemberTasksChanged changed ->
                changed.value() == null ? null : TasksFormat.write(fields, changed.value());
            case TopologyChanged changed ->
                changed.value() == null ? null : TopologyFormat.write(fields, changed.value());
        };
        return written == null ? null : written.written();
    }

    private static FieldWriter write(FieldWriter fields, StreamsEpoch epoch) {
        boolean isValidated = epoch.validatedTopologyEpoch() != NOT_VALIDATED;
        fields.int32(epoch.epoch()).int64(epoch.topicsHash())
                .varint((isValidated ? 1 : 0) + (epoch.configs().isEmpty() ? 0 : 1));
        if (isValidated)
            fields.tagged(VALIDATED_TAG, new FieldWriter().int32(epoch.validatedTopologyEpoch()).written());
        if (!epoch.configs().isEmpty())
            fields.tagged(CONFIGS_TAG, write(new FieldWriter(), epoch.configs()).written());
        return fields;
    }

    private static FieldWriter write(FieldWriter fields, StreamsMember member) {
        fields.nullableCompactString(member.instanceId()).nullableCompactString(member.rackId())
                .compactString(member.clientId()).compactString(member.clientHost())
                .int32(member.rebalanceTimeoutMs()).int32(member.topologyEpoch())
                .compactString(member.processId());
        StreamsMember.Endpoint endpoint = member.endpoint();
        if (endpoint == null)
            fields.int8(ABSENT);
        else
            fields.int8(PRESENT).compactString(endpoint.host()).int16(endpoint.port()).varint(0);
        return write(fields, member.clientTags()).varint(0);
    }

    /** Writes keys with their values. */
    static FieldWriter write(FieldWriter fields, SortedMap<String, String> entries) {
        fields.varint(entries.size() + 1);
        entries.forEach((key, value) -> fields.compactString(key).compactString(value).varint(0));
        return fields;
    }

    // ---- reading

    /** Returns a record by the type of its key and the rest of it; null if the type is not one of these. */
    static @Nullable StreamsGroupRecord read(short type, FieldReader key, @Nullable ByteBuffer value) {
        FieldReader fields = value == null ? null : new FieldReader(value);
        if (fields != null && fields.int16() < VALUE_VERSION)
            throw new IllegalArgumentException("A record of a streams group has a negative version.");
        return switch (type) {
            case EPOCH -> new StreamsEpochChanged(key.string(), fields == null ? null : readEpoch(fields));
            case MEMBER -> new StreamsMemberChanged(key.string(), key.string(),
                    fields == null ? null : readMember(fields));
            case TARGET_EPOCH -> new TargetTasksCompleted(key.string(),
                    fields == null ? null : new TargetEpoch(fields.int32(), fields.taggedInt64()));
            case TARGET -> new TargetTasksChanged(key.string(), key.string(),
                    fields == null ? null : TasksFormat.readTasks(fields));
            case TASKS -> new MemberTasksChanged(key.string(), key.string(),
                    fields == null ? null : TasksFormat.readMemberTasks(fields));
            case TOPOLOGY -> new TopologyChanged(key.string(),
                    fields == null ? null : TopologyFormat.read(fields));
            default -> null;
        };
    }

    private static StreamsEpoch readEpoch(FieldReader fields) {
        int epoch = fields.int32();
        long hash = fields.int64();
        int validated = NOT_VALIDATED;
        SortedMap<String, String> configs = new TreeMap<>();
        for (int left = fields.varint(); left > 0; left--) {
            int tag = fields.varint();
            int size = fields.varint();
            switch (tag) {
                case VALIDATED_TAG -> validated = fields.int32();
                case CONFIGS_TAG -> configs = readEntries(fields);
                default -> fields.skip(size);
            }
        }
        return new StreamsEpoch(epoch, hash, validated, configs);
    }

    private static StreamsMember readMember(FieldReader fields) {
        return new StreamsMember(fields.nullableCompactString(), fields.nullableCompactString(),
                fields.compactString(), fields.compactString(), fields.int32(), fields.int32(),
                fields.compactString(), readEndpoint(fields), readEntries(fields));
    }

    private static StreamsMember.@Nullable Endpoint readEndpoint(FieldReader fields) {
        if (fields.int8() != PRESENT)
            return null;
        StreamsMember.Endpoint endpoint = new StreamsMember.Endpoint(fields.compactString(),
                Short.toUnsignedInt(fields.int16()));
        fields.skipTaggedFields();
        return endpoint;
    }

    static SortedMap<String, String> readEntries(FieldReader fields) {
        SortedMap<String, String> entries = new TreeMap<>();
        for (int left = fields.nullableCompactCount(); left > 0; left--) {
            entries.put(fields.compactString(), fields.compactString());
            fields.skipTaggedFields();
        }
        return entries;
    }
}
