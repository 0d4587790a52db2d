package io.tidemark.broker.search;

import com.google.protobuf.ByteString;
import io.netty.buffer.search.SearchProcessor;
import io.netty.util.ByteProcessor;
import io.tidemark.common.text.ReadableText;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** A key, a value, or one half of a header, in the array of its batch. It is reused for the next record. */
final class FieldSlice {
    private byte[] array = {};
    private int start;
    private int length;

    @SuppressWarnings("ByteBufferBackingArray") // With its offset.
    void read(ByteBuffer record) {
        length = Math.max(-1, ByteUtils.readVarint(record));
        array = record.array();
        start = record.arrayOffset() + record.position();
        record.position(record.position() + Math.max(0, length));
    }

    static FieldSlice of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    static FieldSlice of(byte[] bytes) {
        FieldSlice slice = new FieldSlice();
        slice.array = bytes;
        slice.length = slice.array.length;
        return slice;
    }

    /** Returns its size, or -1 for null. */
    int length() {
        return length;
    }

    boolean is(byte[] wanted) {
        return length == wanted.length && Arrays.equals(array, start, start + length, wanted, 0, length);
    }

    boolean startsWith(byte first) {
        return length > 0 && array[start] == first;
    }

    /** Whether it begins as an object, an array or a string of JSON does. */
    boolean opensJson() {
        for (int at = start; at < start + length; at++) {
            if (!Character.isWhitespace(array[at]))
                return array[at] == '{' || array[at] == '[' || array[at] == '"';
        }
        return false;
    }

    /** Returns the first position of an ASCII character from one on; -1 if there is none. */
    int indexOf(char wanted, int from) {
        for (int at = from; at < length; at++) {
            if (array[start + at] == wanted)
                return at;
        }
        return -1;
    }

    /** Whether the console shows it as text. */
    boolean isReadable() {
        return ReadableText.matches(StandardCharsets.UTF_8.decode(buffer()));
    }

    boolean contains(SearchProcessor text) {
        text.reset();
        try {
            for (int at = start; at < start + length; at++) {
                if (!text.process(array[at]))
                    return true;
            }
            return false;
        } catch (Exception e) {
            throw new IllegalStateException("a search for bytes cannot fail", e);
        }
    }

    /** Passes its bytes without their case to a processor, and returns whether that has stopped before the end. */
    boolean feedFolded(ByteProcessor processor) {
        try {
            return CaseFolding.feed(array, start, start + length, processor);
        } catch (Exception e) {
            throw new IllegalStateException("a search for bytes cannot fail", e);
        }
    }

    /** Returns a view, which is empty for null. */
    ByteBuffer buffer() {
        return ByteBuffer.wrap(array, start, Math.max(0, length)).slice();
    }

    Optional<ByteString> copy(int maxBytes) {
        return length < 0 ? Optional.empty()
                : Optional.of(ByteString.copyFrom(array, start, Math.min(length, maxBytes)));
    }
}
