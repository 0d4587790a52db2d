package io.tidemark.broker.search;

import com.google.protobuf.ByteString;
import io.netty.buffer.search.AbstractSearchProcessorFactory;
import io.netty.buffer.search.SearchProcessor;
import java.nio.charset.StandardCharsets;

/** Bytes to compare fields with. Owned by the thread of one step. */
final class BytePattern {
    private final byte[] bytes;
    private final boolean ignoresCase;
    private final SearchProcessor search;
    private int compared;

    private BytePattern(byte[] bytes, boolean ignoresCase) {
        this.bytes = bytes;
        this.ignoresCase = ignoresCase;
        search = AbstractSearchProcessorFactory.newKmpSearchProcessorFactory(bytes).newSearchProcessor();
    }

    /** Bytes that are not UTF-8 have no case. */
    static BytePattern of(ByteString bytes, boolean ignoresCase) {
        return ignoresCase && bytes.isValidUtf8()
                ? new BytePattern(CaseFolding.fold(bytes.toStringUtf8()).getBytes(StandardCharsets.UTF_8),
                        true)
                : new BytePattern(bytes.toByteArray(), false);
    }

    int length() {
        return bytes.length;
    }

    boolean isAllOf(FieldSlice field) {
        if (!ignoresCase)
            return field.is(bytes);
        compared = 0;
        return field.length() >= 0
                && !field.feedFolded(each -> compared < bytes.length && bytes[compared++] == each)
                && compared == bytes.length;
    }

    boolean isIn(FieldSlice field) {
        if (!ignoresCase)
            return field.contains(search);
        search.reset();
        return field.feedFolded(search);
    }
}
