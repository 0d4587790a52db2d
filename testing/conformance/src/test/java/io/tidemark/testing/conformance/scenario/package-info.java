/**
 * What scenarios are written with. A {@link io.tidemark.testing.conformance.scenario.Scenario} sends raw requests through
 * a {@link io.tidemark.testing.conformance.scenario.ScenarioClient}, which normalizes the responses and keeps them as
 * labeled steps. Each scenario has its own client, names and connections, and runs on one thread.
 */
@NullMarked
package io.tidemark.testing.conformance.scenario;

import org.jspecify.annotations.NullMarked;
