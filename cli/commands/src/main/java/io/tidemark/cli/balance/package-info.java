/**
 * {@code tidemark balance}: spreads replicas, bytes, load and leaders evenly over the brokers. The plan is made by
 * {@link io.tidemark.common.balance.BalancePlanner}, and carried out like any other reassignment, but with a limit that
 * follows the load. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.balance;

import org.jspecify.annotations.NullMarked;
