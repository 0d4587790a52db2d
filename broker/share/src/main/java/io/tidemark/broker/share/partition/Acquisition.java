package io.tidemark.broker.share.partition;

/**
 * What a session wants of a share partition.
 *
 * @param session that gets the records
 * @param maxRecords the number of records, which may be exceeded so that whole batches are given out
 * @param isStrict whether it must not be exceeded (KIP-1206)
 * @param batchSize the size from which on acquired records are in several ranges of the response
 * @param isFirst whether the response has no records of other partitions yet
 * @param allowsLastDelivery whether the session is known to hold no records; see {@link SessionHoldings}
 */
record Acquisition(long session, int maxRecords, boolean isStrict, int batchSize, boolean isFirst,
        boolean allowsLastDelivery) {
    Acquisition strict() {
        return new Acquisition(session, maxRecords, true, batchSize, isFirst, allowsLastDelivery);
    }
}
