package io.tidemark.common.wire;

import java.util.List;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * Writes the usual form of a frequent message without allocating anything; the generated code makes a hash table,
 * iterators and default values for each. A <em>plain</em> message has a version that its format knows, and none of the
 * rare fields. All others are left to the generated code, which defines the bytes: a test compares the two.
 */
interface PlainFormat<M extends Message> {
    int NOT_PLAIN = -1;

    /** The length of an array or a string that is null. */
    int NULL_LENGTH = -1;

    /** The most that a length, a tag or a count of tags takes. */
    int VARINT_BYTES = 5;
    int UUID_BYTES = 2 * Long.BYTES;

    /** Returns at least the size of a plain message without its records, or {@link #NOT_PLAIN}. */
    int maxBytes(M message, short version);

    /** Writes a plain message. */
    void write(M message, short version, ByteBufWritable out);

    /** Whether a struct has a tagged field that kafka-clients does not know. */
    static boolean hasUnknownTags(Message struct) {
        return !struct.unknownTaggedFields().isEmpty();
    }

    /** A plain message may end with one such field. Returns at least its size, or {@link #NOT_PLAIN}. */
    static int maxBytesOfUnknownTag(Message message, int lastKnownTag) {
        List<RawTaggedField> fields = message.unknownTaggedFields();
        if (fields.isEmpty())
            return 0;
        return fields.size() > 1 || fields.getFirst().tag() <= lastKnownTag ? NOT_PLAIN
                : 2 * VARINT_BYTES + fields.getFirst().size();
    }

    static void writeUnknownTag(Message message, ByteBufWritable out) {
        if (!hasUnknownTags(message))
            return;
        RawTaggedField field = message.unknownTaggedFields().getFirst();
        out.writeUnsignedVarint(field.tag());
        out.writeUnsignedVarint(field.size());
        out.writeByteArray(field.data());
    }
}
