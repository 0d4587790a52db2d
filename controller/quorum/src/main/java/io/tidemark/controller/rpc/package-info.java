/**
 * The controllers' network: protobuf messages in frames over Netty, on one port for raft and for all other calls,
 * which register their own type codes. It replaces JRaft's own network.
 *
 * <p><b>Ownership.</b> Each node has one {@link io.tidemark.controller.rpc.RpcTransport}: an event loop for all
 * connections, and a bounded pool for tasks that may block. The event loop reads and parses a frame and passes it on;
 * no code of JRaft runs on the event loop. JRaft loads one factory per JVM, so {@link
 * io.tidemark.controller.rpc.NettyRaftRpcFactory} has no state; a node's own state comes with its {@link
 * io.tidemark.controller.rpc.RaftNodeOptions}.
 *
 * <p><b>Data flow.</b> The requests of a connection are passed on in the order of their arrival, and JRaft processes
 * AppendEntries requests in that order. A message whose type is not registered is not parsed. Between JRaft's own
 * heartbeats a leader sends shorter ones ({@code HeartbeatSender}), which have no response.
 *
 * <p><b>Failures.</b> Invalid frames, unexpected messages and peers that do not keep up have the connection closed and
 * counted ({@link io.tidemark.controller.rpc.RpcCounters}), and have no other effect. Without TLS any peer that can
 * connect to the port can take part in elections; the port is not for clients.
 */
@NullMarked
package io.tidemark.controller.rpc;

import org.jspecify.annotations.NullMarked;
