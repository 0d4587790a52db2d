package io.tidemark.broker.transaction.state;

/**
 * The producer that has a transactional id.
 *
 * @param id the producer id
 * @param epoch raised each time that a producer takes the transactional id over, and from transaction version 2 on with
 *            each transaction; while a transaction ends, the epoch of its markers
 * @param epochBefore the epoch that the producer had before this one, with which it may retry its request when the
 *            response was lost; -1 if no retry is accepted. Not stored in the log.
 * @param previousId the producer id before this one, whose epochs are exhausted; -1 if there was none
 * @param nextId the producer id to continue with after the transaction has ended; -1 to keep this one
 */
public record StoredProducer(long id, short epoch, short epochBefore, long previousId, long nextId) {
    public static final long NO_ID = -1;
    public static final short NO_EPOCH = -1;

    /** The highest epoch that is given to a producer. */
    public static final short LAST_EPOCH = Short.MAX_VALUE - 1;

    /** Reserved for markers, so that there is always a later epoch to end a producer's last transaction with. */
    static final short LAST_OF_MARKERS = LAST_EPOCH + 1;

    /** A new producer with its first epoch. */
    public static StoredProducer of(long id) {
        return new StoredProducer(id, (short) 0, NO_EPOCH, NO_ID, NO_ID);
    }

    /** Whether all epochs of the producer id have been given out: the next producer needs another id. */
    public boolean isEpochExhausted() {
        return epoch >= LAST_EPOCH;
    }

    /** Whether the epoch is reserved for markers: no transaction may begin with it. */
    public boolean isReservedForMarkers() {
        return epoch > LAST_EPOCH;
    }

    /** The producer with its next epoch; fails if the epochs are exhausted. */
    public StoredProducer next(short before) {
        if (isEpochExhausted())
            throw new IllegalStateException(this + " has exhausted its epochs");
        return new StoredProducer(id, (short) (epoch + 1), before, previousId, nextId);
    }

    /** The producer with its current epoch, given again to a client that retries with an earlier epoch. */
    public StoredProducer withRetryEpoch(short before) {
        return new StoredProducer(id, epoch, before, previousId, nextId);
    }

    /** The producer with a new id and its first epoch. */
    public StoredProducer replacedBy(long newId, short before) {
        return new StoredProducer(newId, (short) 0, before, id, NO_ID);
    }

    /**
     * The producer while its transaction ends, with the next epoch: that of the markers, and of its next transaction.
     *
     * @param freshId an unused producer id to continue with when the epochs are exhausted
     */
    public StoredProducer ending(long freshId) {
        if (isEpochExhausted() && freshId == NO_ID)
            throw new IllegalStateException(this + " needs a new producer id");
        return new StoredProducer(id, (short) Math.min(epoch + 1, LAST_OF_MARKERS), NO_EPOCH, previousId,
                isEpochExhausted() ? freshId : NO_ID);
    }

    /** Whether this is the successor of a producer id and epoch after the end of a transaction. */
    boolean isNextOf(long producerId, short producerEpoch) {
        boolean hasNextEpoch = producerId == id && producerEpoch + 1 == epoch;
        boolean hasNextId = producerId == previousId && epoch == 0 && producerEpoch >= LAST_EPOCH;
        return hasNextEpoch || hasNextId;
    }
}
