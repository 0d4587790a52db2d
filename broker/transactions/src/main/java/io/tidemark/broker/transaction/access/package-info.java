/**
 * The access rules of requests about transactions and producer ids.
 * {@link io.tidemark.broker.transaction.access.TransactionAccessRules} lists them.
 *
 * <p><b>Threads.</b> As in {@link io.tidemark.broker.access}: pure functions.
 */
@NullMarked
package io.tidemark.broker.transaction.access;

import org.jspecify.annotations.NullMarked;
