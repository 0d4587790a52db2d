package io.tidemark.cli.verify.history;

/**
 * A client of a run, and the settings on which it depends what the server has promised to it.
 *
 * @param name its name, which no other client of the run has
 * @param number its number, which no other client of the run has; the records that it sends are numbered from
 *     {@code number << VALUE_BITS} on
 * @param isIdempotent whether its records must not be duplicated or reordered by retries
 * @param acks {@code acks} of a producer: -1, 0 or 1
 * @param isReadCommitted whether it reads only what was committed
 * @param group its group, or an empty text
 */
public record HistoryClient(String name, int number, boolean isIdempotent, int acks, boolean isReadCommitted,
        String group) {
    /** The bits of a record's number that count the records of one client. */
    public static final int VALUE_BITS = 40;
}
