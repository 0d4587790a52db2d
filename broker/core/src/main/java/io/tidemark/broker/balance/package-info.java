/**
 * The broker's part in the automatic balance of the controllers.
 *
 * <pre>
 *   shards --delays, sizes--&gt; {@link io.tidemark.broker.balance.LoadReporter} --LoadReport--&gt; active controller
 *   copies &lt;-------limit------         '                &lt;-BalanceDirective-
 * </pre>
 *
 * <p>Nothing happens here until a controller asks for a report. {@code LoadReporter} belongs to the shard that applies
 * the metadata; the sizes of replicas are read by an I/O thread, a slice of each shard at a time.
 */
@NullMarked
package io.tidemark.broker.balance;

import org.jspecify.annotations.NullMarked;
