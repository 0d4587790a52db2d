/**
 * The ports to the outside: clock, threads, randomness, disk and fault handler, each an interface of a few methods that
 * is passed in. All other code is a function of its inputs, so that a simulation can replay a whole cluster from one
 * seed.
 *
 * <p>The production implementations are beside the interfaces ({@link io.tidemark.common.system.SystemClock},
 * {@link io.tidemark.common.system.OsDisk} and so on); the simulated ones are in the test jar, package
 * {@code io.tidemark.sim}. Nothing outside this package reads the wall clock, draws a random number, sleeps, or opens a
 * file; {@code TidyTest} checks that.
 *
 * <p>{@link io.tidemark.common.peer.DeadPeerDetection}, which sets the TCP options of connections between nodes, is
 * here because brokers and controllers both use it; so is {@link io.tidemark.common.task.Outcome}, which a request to
 * the controllers ends with.
 */
@NullMarked
package io.tidemark.common.port;

import org.jspecify.annotations.NullMarked;
