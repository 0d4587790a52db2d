package io.tidemark.controller.storage;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The format of JRaft's small files: the name of a protobuf type and one message, each preceded by its length. */
public final class MessageFile {
    private MessageFile() {}

    /** Returns the content of a file with this message. */
    public static ByteBuffer encode(Message message) {
        byte[] name = message.getDescriptorForType().getFullName().getBytes(StandardCharsets.UTF_8);
        byte[] body = message.toByteArray();
        return ByteBuffer.allocate(2 * Integer.BYTES + name.length + body.length)
                .putInt(name.length).put(name).putInt(body.length).put(body).flip();
    }

    /** Returns the message in a file's content; empty if it is damaged. */
    static <T> Optional<T> decode(ByteBuffer content, Parser<T> parser) {
        try {
            int name = content.getInt();
            if (name < 0 || name > content.remaining())
                return Optional.empty();
            content.position(content.position() + name);
            return content.getInt() == content.remaining() ? Optional.of(parser.parseFrom(content))
                    : Optional.empty();
        } catch (BufferUnderflowException | InvalidProtocolBufferException damaged) {
            return Optional.empty();
        }
    }
}
