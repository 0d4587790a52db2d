/**
 * The automatic balance: the active controller moves replicas until all brokers have even shares, as an operator does
 * with {@code tidemark balance}. Even while it is off, it adds the replicas that topics lack because they were
 * created in a smaller cluster.
 *
 * <pre>
 *   brokers --LoadReport--&gt; {@link io.tidemark.controller.balance.AutomaticBalance} --Observation--&gt; {@link io.tidemark.controller.balance.BalanceJob}
 *           &lt;-BalanceDirective--      |  ^------------BalanceStep---------'
 *                                     `--reassignments, elections--&gt; active controller
 *
 *   Resting --interval is over--&gt; Looking --all brokers have reported--&gt; Moving --all has moved--&gt; Resting
 * </pre>
 *
 * <p>Nothing of it is stored. Reassignments are in the metadata, and the brokers tell a new active controller which of
 * them are its own. Limits for copying are part of the directive, and lapse without one.
 *
 * <p><b>Threads.</b> {@code AutomaticBalance} is confined to the controller's shard. A step of {@code BalanceJob} reads
 * immutable input on a worker, one step at a time, since planning takes too long for the shard.
 */
@NullMarked
package io.tidemark.controller.balance;

import org.jspecify.annotations.NullMarked;
