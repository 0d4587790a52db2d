package io.tidemark.broker.transactional;

/**
 * A producer that writes in a transaction.
 *
 * @param transactionalId used by one producer at a time
 * @param id the producer id
 * @param epoch distinguishes the producer from earlier ones with the same transactional id
 */
public record TransactionalProducer(String transactionalId, long id, short epoch) {}
