package io.tidemark.controller.client;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.call.ControllerCalls;
import java.util.concurrent.Executor;

/**
 * The dependencies of a broker's controller client.
 *
 * @param shard owns the client's state
 * @param calls sends calls to controllers, on that shard
 * @param clock the node's clock
 * @param randomness the shard's
 * @param pool parses snapshots; it may reject a task
 * @param faults handles broken invariants
 */
public record ClientEnvironment(Shard shard, ControllerCalls calls, Clock clock, Randomness randomness,
        Executor pool, FaultHandler faults) {}
