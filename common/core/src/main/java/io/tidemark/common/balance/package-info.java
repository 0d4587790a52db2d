/**
 * Plans how to spread replicas and leaders evenly over brokers.
 *
 * <pre>
 *   {@link io.tidemark.common.balance.BalanceInput} --{@link io.tidemark.common.balance.BalancePlanner}--&gt; {@link io.tidemark.common.balance.BalancePlan}
 * </pre>
 *
 * <p>{@link io.tidemark.common.balance.MoveExecutor} carries out a plan, as fast as
 * {@link io.tidemark.common.balance.CopyRateControl} decides.
 *
 * <p>Planning is a pure function: the same input gives the same plan, and the input that a plan leads to gives an empty
 * one. Threads: any.
 */
@NullMarked
package io.tidemark.common.balance;

import org.jspecify.annotations.NullMarked;
