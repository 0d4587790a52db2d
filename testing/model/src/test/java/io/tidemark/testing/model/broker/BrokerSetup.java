package io.tidemark.testing.model.broker;

/**
 * What stays the same for a broker during a search.
 *
 * @param optsOut whether its own file turns syncs off, for a topic that does not set {@code flush.messages}
 * @param holdsTurns whether batches stay in memory until {@link BrokerInput.TurnEnds}; otherwise each input is a turn
 * @param pipelines whether it fetches while it syncs
 */
public record BrokerSetup(int id, boolean optsOut, boolean holdsTurns, boolean pipelines) {}
