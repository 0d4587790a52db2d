package io.tidemark.controller.storage;

import org.jspecify.annotations.Nullable;

/**
 * The file of a snapshot does not contain a valid image. This is an expected error, because the bytes come from
 * outside; another copy may be intact.
 */
public final class MalformedImageFile extends Exception {
    private static final long serialVersionUID = 1L;

    /** The kind of damage. */
    public enum Flaw {
        /** The file does not begin like an image. */
        NO_IMAGE,
        /** The version is unknown: a newer node wrote the file, or it is damaged. */
        UNKNOWN_VERSION,
        /** The length is wrong: the file was not written completely, or was truncated or extended. */
        CUT_SHORT,
        /** The checksum is wrong: bytes have changed since the file was written. */
        CHECKSUM,
        /** The checksum is right, but the records are not an image. */
        RECORDS
    }

    private final Flaw flaw;

    /**
     * Creates the exception.
     *
     * @param why one sentence without its full stop, which names the file
     */
    MalformedImageFile(Flaw flaw, String why, @Nullable Throwable cause) {
        super(why, cause);
        this.flaw = flaw;
    }

    public Flaw flaw() {
        return flaw;
    }
}
