package io.tidemark.broker.group.state;

import com.google.protobuf.ByteString;
import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.group.committed.CommittedOffset;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A classic group in the log, as Kafka's GroupMetadataKey and GroupMetadataValue.
 *
 * <pre>
 *   key         version (int16) 2   group
 *
 *   value       version (int16)   protocol type   generation (int32)   protocol or null   leader or null
 *     2 to 4    state timestamp (int64)
 *     all       members, of which each has
 *                 member id
 *     3, 4        instance id or null
 *     all         client id   client host
 *     1 to 4      rebalance time-out (int32)
 *     all         session time-out (int32)   subscription   assignment
 *     4         compact lengths, and tagged fields at the end of each member and of the value
 * </pre>
 */
final class GroupMetadataFormat {
    static final short KEY_VERSION = 2;

    private static final short WITH_REBALANCE_TIMEOUT = 1;
    private static final short WITH_STATE_TIMESTAMP = 2;
    private static final short WITH_INSTANCE_ID = 3;
    private static final short COMPACT = 4;
    /** The version that Kafka 4.4 writes, though it reads a later one. */
    private static final short WRITTEN = WITH_INSTANCE_ID;

    private GroupMetadataFormat() {}

    static ByteBuffer key(String groupId) {
        return new FieldWriter().int16(KEY_VERSION).string(groupId).written();
    }

    static ByteBuffer value(StoredGroup group) {
        FieldWriter fields = new FieldWriter().int16(WRITTEN).string(group.protocolType())
                .int32(group.generation()).string(group.protocol()).string(group.leader())
                .int64(group.stateTimestampMs()).int32(group.members().size());
        for (StoredMember member : group.members())
            fields.string(member.memberId()).string(member.instanceId()).string(member.clientId())
                    .string(member.clientHost()).int32(member.rebalanceTimeoutMs())
                    .int32(member.sessionTimeoutMs()).bytes(member.subscription())
                    .bytes(member.assignment());
        return fields.written();
    }

    static StoredGroup readValue(ByteBuffer value) {
        FieldReader fields = new FieldReader(value);
        short version = fields.int16();
        if (version < 0 || version > COMPACT)
            throw new IllegalArgumentException("A group has version " + version + ".");
        String protocolType = string(fields, version);
        int generation = fields.int32();
        String protocol = nullableString(fields, version);
        String leader = nullableString(fields, version);
        long stateTimestamp = version >= WITH_STATE_TIMESTAMP ? fields.int64() : CommittedOffset.NO_TIMESTAMP;
        return new StoredGroup(protocolType, generation, protocol, leader, stateTimestamp,
                members(fields, version));
    }

    private static List<StoredMember> members(FieldReader fields, short version) {
        int count = version >= COMPACT ? fields.compactCount() : fields.count();
        List<StoredMember> members = new ArrayList<>(count);
        for (int i = 0; i < count; i++)
            members.add(member(fields, version));
        return members;
    }

    private static StoredMember member(FieldReader fields, short version) {
        String memberId = string(fields, version);
        String instanceId = version >= WITH_INSTANCE_ID ? nullableString(fields, version) : null;
        String clientId = string(fields, version);
        String clientHost = string(fields, version);
        int first = fields.int32();
        // Version 0 has one timeout for both.
        int sessionTimeoutMs = version >= WITH_REBALANCE_TIMEOUT ? fields.int32() : first;
        ByteString subscription = bytes(fields, version);
        ByteString assignment = bytes(fields, version);
        if (version >= COMPACT)
            fields.skipTaggedFields();
        return new StoredMember(memberId, instanceId, clientId, clientHost, first, sessionTimeoutMs,
                subscription, assignment);
    }

    private static String string(FieldReader fields, short version) {
        return version >= COMPACT ? fields.compactString() : fields.string();
    }

    private static @Nullable String nullableString(FieldReader fields, short version) {
        return version >= COMPACT ? fields.nullableCompactString() : fields.nullableString();
    }

    private static ByteString bytes(FieldReader fields, short version) {
        return version >= COMPACT ? fields.compactByteString() : fields.byteString();
    }
}
