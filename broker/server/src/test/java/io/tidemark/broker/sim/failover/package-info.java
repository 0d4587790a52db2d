/**
 * Simulates failures in a cluster in which the product decides who leads, with its default times.
 *
 * <p>A {@code FailoverScenario} runs a {@code FailoverWorld} of three {@code FailoverController}s and three
 * {@code FailoverBroker}s, each with a {@code HangingDisk}. A {@code FailoverWriter} or a
 * {@code ScriptedClient} sends to a {@code ClientPort}.
 * {@code LeaderHistory} checks the lease while the scenario runs. docs/internals/testing.md lists the checks.
 */
@NullMarked
package io.tidemark.broker.sim.failover;

import org.jspecify.annotations.NullMarked;
