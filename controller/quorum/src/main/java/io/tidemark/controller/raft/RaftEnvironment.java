package io.tidemark.controller.raft;

import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.identity.ControllerAddresses;
import io.tidemark.controller.rpc.RaftRpcServer;
import io.tidemark.controller.rpc.RpcTransport;
import io.tidemark.replication.log.segment.LogEnvironment;
import java.util.concurrent.Executor;

/**
 * The dependencies of a raft node, which does not close them.
 *
 * @param shard the controller's shard
 * @param transport the network
 * @param port the RPC server; it is listening already
 * @param addresses the names and addresses of the voters
 * @param snapshots writes snapshots; blocks
 * @param faults handles broken invariants
 * @param log the disk, clock and other dependencies of the metadata log; no other log uses them
 */
public record RaftEnvironment(Shard shard, RpcTransport transport, RaftRpcServer port,
        ControllerAddresses addresses, Executor snapshots,
        FaultHandler faults, LogEnvironment log) {}
