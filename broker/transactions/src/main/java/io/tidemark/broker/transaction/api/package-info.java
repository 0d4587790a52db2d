/**
 * The handlers of requests about transactions and producer ids. The coordinators' state is in
 * {@code broker.transaction}; the handlers translate errors for older versions of the protocol.
 *
 * <p>{@link io.tidemark.broker.transaction.api.TransactionService} joins the module to the node, and lists the handlers.
 *
 * <p><b>Threads.</b> A request starts on the shard of its connection, and is processed on the shard that owns the
 * transactional id's coordinator. Blocks of producer ids belong to one shard.
 */
@NullMarked
package io.tidemark.broker.transaction.api;

import org.jspecify.annotations.NullMarked;
