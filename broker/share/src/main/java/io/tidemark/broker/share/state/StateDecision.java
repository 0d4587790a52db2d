package io.tidemark.broker.share.state;

import org.jspecify.annotations.Nullable;

/**
 * What follows from a request.
 *
 * @param result valid once the record is committed
 * @param record null if nothing is appended
 * @param <T> the result
 */
record StateDecision<T>(T result, @Nullable ShareRecord record) {}
