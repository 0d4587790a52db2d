package io.tidemark.broker.share.partition;

/**
 * Keeps a leader that was replaced from giving out records which its successor has seen accepted. Neither leader waits for
 * the other to give out records:
 *
 * <pre>
 *   the successor confirms an acceptance only once the earlier leaders have stopped:
 *     each replica follows it, or is fenced
 *   a leader that the controllers may have fenced must store its state first:
 *     that fails as soon as a successor has read it
 * </pre>
 *
 * Owned by the shard.
 */
final class Succession {
    /** How long after a write began a leader may give out records because that write has succeeded. */
    static final int PROOF_MS = 100;

    /** What the leaders of earlier epochs can do. */
    enum Predecessors {
        /** They know that they do not lead any more. */
        STOPPED,
        /** They are dead, or have to store their state before they give out records. */
        MUST_PROVE,
        /** One may not know yet that it was replaced. */
        MAY_DELIVER
    }

    private static final long NEVER = Long.MIN_VALUE / 2;

    private final SourceLog log;
    private final long readMs;
    private long provenMs = NEVER;
    private long lastWriteMs;

    /** Whether no earlier leader gives out records any more, which then stays so. */
    private boolean isSole;

    /** @param readMs when this leader has read the state, from when on earlier ones cannot store theirs */
    Succession(SourceLog log, long readMs) {
        this.log = log;
        this.readMs = readMs;
    }

    /**
     * Called when a write has succeeded. Where all writes are slow, half of {@link #PROOF_MS} remains after each;
     * otherwise nothing would ever be delivered. A write that took over twice as long as the one before gets no such
     * time, since its response may have waited through a pause of this process.
     */
    void stored(long sentMs, long nowMs) {
        long writeMs = nowMs - sentMs;
        provenMs = writeMs <= 2 * lastWriteMs ? Math.max(sentMs, nowMs - PROOF_MS / 2) : sentMs;
        lastWriteMs = writeMs;
    }

    /** Whether no successor can have seen records accepted that this leader would give out now. */
    boolean mayDeliver(long nowMs) {
        return !log.mayBeReplaced() || nowMs - provenMs < PROOF_MS;
    }

    /** Whether no earlier leader gives out records any more. */
    boolean mayConfirm(long nowMs) {
        if (!isSole)
            isSole = switch (log.predecessors()) {
                case STOPPED -> true;
                case MUST_PROVE -> nowMs - readMs > PROOF_MS;
                case MAY_DELIVER -> false;
            };
        return isSole;
    }
}
