package io.tidemark.common.wire;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * Reads the unknown tagged field with which the plain messages of a connection end. One of a single byte has only a few
 * values, so its objects are shared by the messages that have it. Owned by the connection's shard.
 */
final class RecentTags {
    private static final int MAX_KEPT = 8;

    private final List<RawTaggedField> kept = new ArrayList<>(0);

    /** Reads the last tagged field of a message; returns false if kafka-clients knows it. */
    boolean read(ByteBufReadable in, Message into, int lastKnownTag) {
        int tag = in.readUnsignedVarint();
        if (tag <= lastKnownTag)
            return false;
        int size = in.readUnsignedVarint();
        for (int i = 0; i < kept.size(); i++) {
            if (in.readIfEqual(tag, size, kept.get(i)))
                return into.unknownTaggedFields().add(kept.get(i));
        }
        RawTaggedField read = in.readUnknownTaggedField(into.unknownTaggedFields(), tag, size).getLast();
        if (size <= 1 && kept.size() < MAX_KEPT)
            kept.add(read);
        return true;
    }
}
