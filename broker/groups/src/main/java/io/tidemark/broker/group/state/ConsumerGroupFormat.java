package io.tidemark.broker.group.state;

import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.group.state.ConsumerGroupRecord.AssignmentChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.EpochChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.ExpressionChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.GroupEpoch;
import io.tidemark.broker.group.state.ConsumerGroupRecord.MemberChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetCompleted;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The records of a consumer group in the log, as Kafka's. Each key begins with its version, which is the type, and the
 * group; some go on with a member id or an expression. All values have version 0, and compact lengths:
 *
 * <pre>
 *   3  ConsumerGroupMetadata                  epoch (int32)   tag 0: hash (int64)
 *   5  ConsumerGroupMemberMetadata            instance, rack (or null)   client id   host   topics   expression
 *                                             rebalance timeout (int32)   assignor or null
 *                                             tag 0: session timeout (int32), protocols with their subscriptions
 *   6  ConsumerGroupTargetAssignmentMetadata  epoch (int32)   tag 0: timestamp (int64)
 *   7  ConsumerGroupTargetAssignmentMember    topics, each with its id and the numbers of partitions (int32)
 *   8  ConsumerGroupCurrentMemberAssignment   epoch, previous epoch (int32)   phase (int8)
 *                                             assigned, revoking: as in 7, with tag 0: an epoch for each partition
 *  16  ConsumerGroupRegularExpression         topics   version (int64)   timestamp (int64)
 * </pre>
 */
final class ConsumerGroupFormat {
    private static final short EPOCH = 3;
    private static final short MEMBER = 5;
    private static final short TARGET_EPOCH = 6;
    private static final short TARGET = 7;
    private static final short ASSIGNMENT = 8;
    private static final short EXPRESSION = 16;
    private static final short VALUE_VERSION = 0;
    /** Precedes a structure that may be null. */
    private static final byte PRESENT = 1;

    private ConsumerGroupFormat() {}

    static ByteBuffer key(ConsumerGroupRecord record) {
        return switch (record) {
            case EpochChanged _ -> key(EPOCH, record).written();
            case MemberChanged changed -> key(MEMBER, record).string(changed.memberId()).written();
            case TargetCompleted _ -> key(TARGET_EPOCH, record).written();
            case TargetChanged changed -> key(TARGET, record).string(changed.memberId()).written();
            case AssignmentChanged changed -> key(ASSIGNMENT, record).string(changed.memberId()).written();
            case ExpressionChanged changed ->
                key(EXPRESSION, record).string(changed.expression()).written();
        };
    }

    private static FieldWriter key(short type, ConsumerGroupRecord record) {
        return new FieldWriter().int16(type).string(record.groupId());
    }

    static @Nullable ByteBuffer value(ConsumerGroupRecord record) {
        FieldWriter fields = new FieldWriter().int16(VALUE_VERSION);
        boolean isThere = switch (record) {
            case EpochChanged changed -> written(changed.value(), value -> fields.int32(value.epoch())
                    .taggedInt64(value.topicsHash()));
            case MemberChanged changed -> written(changed.value(), value -> write(fields, value));
            case TargetCompleted completed -> written(completed.value(),
                    value -> fields.int32(value.epoch()).taggedInt64(value.timestampMs()));
            case TargetChanged changed -> written(changed.value(),
                    value -> PartitionsFormat.write(fields, value).varint(0));
            case AssignmentChanged changed -> written(changed.value(), value -> write(fields, value));
            case ExpressionChanged changed -> written(changed.value(),
                    value -> fields.compactStrings(value.topics()).int64(value.version())
                            .int64(value.timestampMs()).varint(0));
        };
        return isThere ? fields.written() : null;
    }

    private static <V> boolean written(@Nullable V value, Consumer<V> writer) {
        if (value != null)
            writer.accept(value);
        return value != null;
    }

    private static void write(FieldWriter fields, ConsumerMember member) {
        fields.nullableCompactString(member.instanceId()).nullableCompactString(member.rackId())
                .compactString(member.clientId()).compactString(member.clientHost())
                .compactStrings(member.topics()).compactString(member.expression())
                .int32(member.rebalanceTimeoutMs()).nullableCompactString(member.assignor());
        ConsumerMember.Classic classic = member.classic();
        if (classic == null) {
            fields.varint(0);
            return;
        }
        FieldWriter tagged = new FieldWriter().int8(PRESENT).int32(classic.sessionTimeoutMs())
                .varint(classic.protocols().size() + 1);
        classic.protocols().forEach(each -> tagged.compactString(each.name())
                .compactBytes(each.subscription().asReadOnlyByteBuffer()).varint(0));
        fields.varint(1).tagged(0, tagged.varint(0).written());
    }

    private static void write(FieldWriter fields, MemberAssignment assignment) {
        fields.int32(assignment.epoch()).int32(assignment.previousEpoch())
                .int8(assignment.phase().number());
        PartitionsFormat.write(fields, assignment.assigned());
        PartitionsFormat.write(fields, assignment.revoking()).varint(0);
    }

    // ---- reading

    /** Returns a record by the type of its key and the rest of it; null if the type is not one of these. */
    static @Nullable ConsumerGroupRecord read(short type, FieldReader key, @Nullable ByteBuffer value) {
        FieldReader fields = value == null ? null : new FieldReader(value);
        if (fields != null && fields.int16() < VALUE_VERSION)
            throw new IllegalArgumentException("A record of a consumer group has a negative version.");
        return switch (type) {
            case EPOCH -> new EpochChanged(key.string(),
                    fields == null ? null : new GroupEpoch(fields.int32(), fields.taggedInt64()));
            case MEMBER -> new MemberChanged(key.string(), key.string(),
                    fields == null ? null : readMember(fields));
            case TARGET_EPOCH -> new TargetCompleted(key.string(),
                    fields == null ? null : new TargetEpoch(fields.int32(), fields.taggedInt64()));
            case TARGET -> new TargetChanged(key.string(), key.string(),
                    fields == null ? null : PartitionsFormat.read(fields));
            case ASSIGNMENT -> new AssignmentChanged(key.string(), key.string(),
                    fields == null ? null : readAssignment(fields));
            case EXPRESSION -> new ExpressionChanged(key.string(), key.string(), fields == null ? null
                    : new ResolvedExpression(fields.compactArray(fields::compactString), fields.int64(),
                            fields.int64()));
            default -> null;
        };
    }

    private static ConsumerMember readMember(FieldReader fields) {
        String instanceId = fields.nullableCompactString();
        String rackId = fields.nullableCompactString();
        String clientId = fields.compactString();
        String clientHost = fields.compactString();
        List<String> topics = fields.compactArray(fields::compactString);
        String expression = fields.nullableCompactString();
        int rebalanceTimeoutMs = fields.int32();
        String assignor = fields.nullableCompactString();
        ConsumerMember.Classic classic = fields.<ConsumerMember.@Nullable Classic>tagged(0,
                () -> readClassic(fields), null);
        return new ConsumerMember(instanceId, rackId, clientId, clientHost, topics,
                expression == null ? "" : expression, rebalanceTimeoutMs, assignor, classic);
    }

    private static ConsumerMember.@Nullable Classic readClassic(FieldReader fields) {
        if (fields.int8() != PRESENT)
            return null;
        int sessionTimeoutMs = fields.int32();
        List<ConsumerMember.Protocol> protocols = fields
                .structures(() -> new ConsumerMember.Protocol(fields.compactString(),
                        fields.compactByteString()));
        fields.skipTaggedFields();
        return new ConsumerMember.Classic(sessionTimeoutMs, protocols);
    }

    private static MemberAssignment readAssignment(FieldReader fields) {
        int epoch = fields.int32();
        int previousEpoch = fields.int32();
        byte phase = fields.int8();
        AssignedPartitions assigned = PartitionsFormat.readWithEpochs(fields, epoch);
        return new MemberAssignment(epoch, previousEpoch, MemberAssignment.Phase.of(phase), assigned,
                PartitionsFormat.readWithEpochs(fields, epoch));
    }
}
