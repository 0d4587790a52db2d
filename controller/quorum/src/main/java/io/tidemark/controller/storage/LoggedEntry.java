package io.tidemark.controller.storage;

import io.tidemark.common.metadata.record.MalformedRecord;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.RecordCodec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of an entry in the quorum's log, for tools that inspect the log without a raft node. Parsing never
 * fails: bytes that are not an entry become {@link Unreadable}. {@link RaftRecord} defines the format.
 */
public sealed interface LoggedEntry {
    /** A batch of metadata records. */
    record Events(MetadataBatch batch) implements LoggedEntry {}

    /** The first entry of a raft leader. */
    record NoOp() implements LoggedEntry {}

    /**
     * A configuration of the quorum, valid from this entry on.
     *
     * @param lines a keyword and its peers each, such as {@code peers a:9093,b:9093}
     */
    record Configuration(List<String> lines) implements LoggedEntry {}

    /**
     * Bytes that are not an entry.
     *
     * @param why a sentence without its full stop
     */
    record Unreadable(String why) implements LoggedEntry {}

    /** Parses the entry in a record with the given key and value. */
    static LoggedEntry of(@Nullable ByteBuffer key, @Nullable ByteBuffer value) {
        ByteBuffer content = value == null ? ByteBuffer.allocate(0) : value;
        if (key == null)
            return events(content);
        if (RaftRecord.isNoOp(key))
            return new NoOp();
        if (RaftRecord.isConfiguration(key))
            return new Configuration(
                    StandardCharsets.UTF_8.decode(content.duplicate()).toString().lines().toList());
        return new Unreadable("a record with a key that is no entry's");
    }

    private static LoggedEntry events(ByteBuffer value) {
        try {
            return new Events(RecordCodec.readBatch(value));
        } catch (MalformedRecord e) {
            return new Unreadable(String.valueOf(e.getMessage()));
        }
    }
}
