package io.tidemark.controller.storage;

import org.jspecify.annotations.Nullable;

/**
 * The file of a snapshot does not contain a valid image. This is an expected error, because the bytes come from
 * outside; another copy may be intact.
 */
public final class MalformedImageFile extends Exception {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param why one sentence without its full stop, which names the file
     */
    MalformedImageFile(String why, @Nullable Throwable cause) {
        super(why, cause);
    }
}
