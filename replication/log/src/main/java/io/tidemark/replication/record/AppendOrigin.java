package io.tidemark.replication.record;

/** The origin of a batch that a leader appends. */
public enum AppendOrigin {
    /** A client: it may not send control batches, and its sequence numbers are checked. */
    CLIENT,
    /** This broker: a coordinator's records, or a marker that needs no check. */
    COORDINATOR,
    /** A transaction coordinator: a marker with the transaction's producer epoch or a later one. */
    MARKER,
    /** As {@link #MARKER}, for transactions of version 2 and later: the marker's epoch must be later (KIP-890). */
    LATER_MARKER;

    /** Whether the batch ends a transaction; {@code max.message.bytes} and the timestamp limits do not apply then. */
    public boolean endsTransactions() {
        return this == MARKER || this == LATER_MARKER;
    }
}
