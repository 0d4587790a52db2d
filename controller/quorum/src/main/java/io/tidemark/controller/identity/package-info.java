/**
 * The identity of controllers and its verification. Each controller has a directory id beside its log; the cluster
 * identifies its voters by node id and directory id. This guarantees that a voter that has lost its log never votes
 * again under its old identity.
 *
 * <pre>
 *   meta.properties ({@link io.tidemark.controller.identity.VoterFile}) --&gt; {@link io.tidemark.controller.identity.ControllerIdentity}
 *   a start without a log: {@link io.tidemark.controller.identity.AdmissionRound} queries the others, {@link io.tidemark.controller.identity.Admission} decides
 *   each connection: {@link io.tidemark.controller.identity.ControllerHandshake} sends a hello, {@link io.tidemark.controller.identity.HelloHandler} responds
 * </pre>
 *
 * <p>An address is no part of the identity. Raft keeps the name under which a voter joined
 * ({@link io.tidemark.controller.identity.RaftNames}); {@link io.tidemark.controller.identity.ControllerAddresses}
 * finds the voter wherever it is now, and {@link io.tidemark.controller.identity.AddressExchange} adds both to hellos.
 *
 * <p><b>Threads.</b> Hellos are handled on the controller's shard, and sent on event loops; the state that both use is
 * safe on any thread. Files are read by the thread that starts the node, and written by a pool.
 */
@NullMarked
package io.tidemark.controller.identity;

import org.jspecify.annotations.NullMarked;
