package io.tidemark.common.metadata.image;

import org.jspecify.annotations.Nullable;

/** The records of a snapshot are incomplete, out of order or contradictory. Another copy may be valid. */
public final class MalformedSnapshot extends Exception {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param why one sentence
     */
    public MalformedSnapshot(String why, @Nullable Throwable cause) {
        super(why, cause);
    }
}
