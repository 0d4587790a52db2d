/**
 * The controllers' environment in a simulation: a model of the consensus, and calls over the simulated network.
 *
 * <p><b>Quorum.</b> {@link io.tidemark.controller.sim.SimulatedQuorum} is a small raft implementation, with one
 * {@link io.tidemark.controller.sim.SimulatedRaftNode} for each voter, whose messages are datagrams: lost, duplicated,
 * delayed, cut off. Terms, votes, logs and snapshots survive the process. In addition it has faults that JRaft has and
 * raft does not require ({@link io.tidemark.controller.sim.QuorumFaults}): leadership that starts twice in a term and
 * ends without having started, proposals that are refused while later ones are committed, closures that fail though the
 * entry is committed, state machines that lag. {@link io.tidemark.controller.sim.CommittedLog} compares the entries
 * that the nodes apply, and fails the run when two differ.
 *
 * <p><b>Calls.</b> {@link io.tidemark.controller.sim.SimulatedCalls} and
 * {@link io.tidemark.controller.sim.SimulatedCallPort} are the two ends of {@code controller.call} on connections of
 * the simulated network; requests that may be repeated are, by datagrams beside them.
 *
 * <p>Not modelled: a change of the voters, and a disk that fails.
 *
 * <p><b>Threads.</b> All of it is stepped by one {@link io.tidemark.sim.SimulatedScheduler}. A raft node has a shard of
 * its own in the process of its controller, and passes everything to the controller's shard as tasks, as JRaft's
 * threads would.
 */
@NullMarked
package io.tidemark.controller.sim;

import org.jspecify.annotations.NullMarked;
