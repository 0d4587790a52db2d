package io.tidemark.controller.inspect;

import org.jspecify.annotations.Nullable;

/** The files on disk do not yield an image. */
public final class UnreadableMetadata extends Exception {
    private static final long serialVersionUID = 1L;

    /** @param why one sentence without its full stop, which contains the file's name */
    UnreadableMetadata(String why, @Nullable Throwable cause) {
        super(why, cause);
    }
}
