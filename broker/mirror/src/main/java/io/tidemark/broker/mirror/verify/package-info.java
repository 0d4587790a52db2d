/**
 * Compares what a {@code read_committed} consumer ends up with in a copy and at its source. {@code CopyVerifier} decides
 * which of the partitions that this broker leads are compared, and keeps the results for their leader epochs. Each
 * {@code LogComparison} runs on one of its threads, and blocks while a shard reads either log.
 */
@NullMarked
package io.tidemark.broker.mirror.verify;

import org.jspecify.annotations.NullMarked;
