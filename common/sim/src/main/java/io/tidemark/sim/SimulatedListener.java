package io.tidemark.sim;

import java.util.function.Function;

/**
 * A process that listens on a port of its host.
 *
 * @param shard the shard that owns the accepted connections
 * @param acceptor returns the callbacks for a new connection; called on that shard
 */
record SimulatedListener(SimulatedShard shard, Function<SimulatedConnection, ConnectionEvents> acceptor) {}
