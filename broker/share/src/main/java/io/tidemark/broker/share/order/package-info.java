/**
 * The parts of share groups with {@code share.ordering=key} that do not depend on the state of a share partition.
 *
 * <pre>
 *   batches of the log -> {@link io.tidemark.broker.share.order.Decoders} -> {@link io.tidemark.broker.share.order.DecodedRecords} -+-> keys -> {@link io.tidemark.broker.share.order.KeyOrder}
 *                                                      +-> contents -> {@link io.tidemark.broker.share.order.CutBatches} -> a response
 * </pre>
 *
 * <p>Batches are decompressed on I/O threads, and the result is immutable. The rest is owned by the shard of the
 * partition.
 */
@NullMarked
package io.tidemark.broker.share.order;

import org.jspecify.annotations.NullMarked;
