package io.tidemark.common.metadata.image;

import org.jspecify.annotations.Nullable;

/**
 * A record contradicts the image that it is replayed on: it changes a partition of a topic that does not exist, or an
 * epoch decreases. That is a broken invariant, which the caller reports to its
 * {@link io.tidemark.common.port.FaultHandler}. The image does not change.
 */
public final class ContradictingRecord extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param why one sentence that names the ids that matter
     */
    public ContradictingRecord(String why) {
        this(why, null);
    }

    public ContradictingRecord(String why, @Nullable Throwable cause) {
        super(why, cause);
    }
}
