/**
 * Simulates a whole cluster on one thread, from one seed: brokers with the product's logs, partitions, ISR proposals
 * and fetchers on simulated disks, and a controller that uses the product's decisions, connected by the simulated
 * network.
 *
 * <pre>
 *   producers, consumers --datagrams--> {@link io.tidemark.broker.sim.ClusterBroker} --fetch sessions over connections--> ClusterBroker
 *                                             |  ^
 *              registration, heartbeats, pulls, AlterPartition, records (datagrams: lost, duplicated, reordered)
 *                                             v  |
 *                                  {@link io.tidemark.broker.sim.SimulatedController}
 * </pre>
 *
 * <p>With transactional clients ({@link io.tidemark.broker.sim.TransactionalClients}), each broker also has the
 * product's transaction coordinators, verification, markers and handlers
 * ({@link io.tidemark.broker.sim.TransactionServer}).
 *
 * <p>With {@link io.tidemark.broker.sim.TieredClients}, the brokers keep old segments in a
 * {@link io.tidemark.broker.sim.SharedStore}.
 *
 * <p>Modelled instead of the product's: the controllers' quorum (one controller that never fails;
 * {@code controller.model} tests the quorum), its sessions of brokers, the broker's connection for liveness, the
 * encoding of frames, and the part of the Fetch API that finds the session of a request.
 */
@NullMarked
package io.tidemark.broker.sim;

import org.jspecify.annotations.NullMarked;
