package io.tidemark.common.schema.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.SchemaLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The start of a payload, which selects its message: a count, then an index for each level of nesting, all as zigzag
 * varints. A count of 0 selects the file's first message.
 */
final class MessageIndexes {

    private MessageIndexes() {}

    /** Returns the message of a payload, and moves its position past the indexes. */
    static Descriptor read(FileDescriptor file, ByteBuffer payload) {
        try {
            CodedInputStream in = CodedInputStream.newInstance(payload.slice());
            int count = in.readSInt32();
            if (count < 0 || count > SchemaLimits.MAX_DEPTH)
                throw new InvalidPayloadException(
                        "The payload has an invalid count of message indexes: " + count);
            Descriptor message = select(declaringFile(file).getMessageTypes(),
                    count == 0 ? 0 : in.readSInt32());
            for (int level = 1; level < count; level++)
                message = select(message.getNestedTypes(), in.readSInt32());
            payload.position(payload.position() + in.getTotalBytesRead());
            return message;
        } catch (IOException e) {
            throw new InvalidPayloadException("The payload does not begin with message indexes", e);
        }
    }

    /** A file without messages stands for its first public import. */
    private static FileDescriptor declaringFile(FileDescriptor file) {
        boolean forwards = file.getMessageTypes().isEmpty() && !file.getPublicDependencies().isEmpty();
        return forwards ? declaringFile(file.getPublicDependencies().getFirst()) : file;
    }

    private static Descriptor select(List<Descriptor> messages, int index) {
        if (index < 0 || index >= messages.size())
            throw new InvalidPayloadException("The schema has no message at the payload's index " + index);
        if (!ProtoFiles.isMapEntry(messages.get(index)))
            return messages.get(index);
        // No client writes a map entry. This one either does not count the entries, or counts them first.
        List<Descriptor> declared = messages.stream().filter(message -> !ProtoFiles.isMapEntry(message))
                .toList();
        int entries = messages.size() - declared.size();
        return select(declared, index < declared.size() || index < entries ? index : index - entries);
    }

    static ByteString of(Descriptor message) {
        if (message.getContainingType() == null && message.getIndex() == 0)
            return ByteString.copyFrom(new byte[1]);
        Deque<Integer> indexes = new ArrayDeque<>();
        for (Descriptor level = message; level != null; level = level.getContainingType())
            indexes.addFirst(level.getIndex());
        indexes.addFirst(indexes.size());
        byte[] bytes = new byte[indexes.stream().mapToInt(CodedOutputStream::computeSInt32SizeNoTag).sum()];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            for (int index : indexes)
                out.writeSInt32NoTag(index);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ByteString.copyFrom(bytes);
    }

    /** Returns a message by its name, with or without the package; for null the first one. */
    static Descriptor find(FileDescriptor schema, @Nullable String name) {
        FileDescriptor file = declaringFile(schema);
        List<Descriptor> messages = ProtoFiles.messages(List.of(file)).stream()
                .filter(message -> !ProtoFiles.isMapEntry(message)).toList();
        if (messages.isEmpty())
            throw new InvalidPayloadException("The schema has no messages");
        if (name == null)
            return messages.getFirst();
        for (String fullName : List.of(name, file.getPackage() + "." + name))
            for (Descriptor message : messages) {
                if (message.getFullName().equals(fullName))
                    return message;
            }
        throw new InvalidPayloadException("The schema has no message '" + name + "'; its first one is '"
                + messages.getFirst().getFullName() + "'");
    }
}
