package io.tidemark.replication.cold;

/** Abandons an {@linkplain ColdReads#attempt attempt} whose data is being loaded. It has no stack trace. */
public final class CacheMiss extends RuntimeException {
    private static final long serialVersionUID = 1;

    public CacheMiss() {
        super(null, null, false, false);
    }
}
