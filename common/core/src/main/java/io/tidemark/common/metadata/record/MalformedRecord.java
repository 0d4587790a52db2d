package io.tidemark.common.metadata.record;

import org.jspecify.annotations.Nullable;

/**
 * Bytes are not a metadata record, or exceed its size limit. A checked exception, since such bytes can be received or
 * read from a disk.
 */
public final class MalformedRecord extends Exception {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param why a sentence without its full stop
     */
    public MalformedRecord(String why, @Nullable Throwable cause) {
        super(why, cause);
    }
}
