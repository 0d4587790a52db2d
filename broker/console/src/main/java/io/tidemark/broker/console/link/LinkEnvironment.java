package io.tidemark.broker.console.link;

import io.tidemark.broker.net.link.LinkSecurity;
import io.tidemark.broker.peer.BrokerAddresses;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import java.util.concurrent.Executor;

/**
 * What the node provides to the console's links. Thread-safe.
 *
 * @param lookups threads that resolve host names
 */
public record LinkEnvironment(NodeConfig config, MetadataCache images, BrokerAddresses addresses,
        Executor lookups, LinkSecurity security, Clock clock, FaultHandler faults) {}
