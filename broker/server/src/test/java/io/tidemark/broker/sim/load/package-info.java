/**
 * Simulates a cluster under more load than its links can replicate, with the product's default timeouts and fetch sizes.
 *
 * <p>An {@code OverloadScenario} runs an {@code OverloadWorld}. There each {@code PipeliningWriter} sends to a
 * {@code WriterConnection} at the leader, which models how a broker reads requests. {@code StoredBatches} and
 * {@code ClusterLiveness} check the outcome. docs/internals/testing.md lists the checks.
 */
@NullMarked
package io.tidemark.broker.sim.load;

import org.jspecify.annotations.NullMarked;
