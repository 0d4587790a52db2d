package io.tidemark.broker.http;

import io.tidemark.broker.net.link.LinkSecurity;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;

/**
 * What the node provides to the links on which it acts for the users of its HTTP listener. Thread-safe.
 *
 * @param brokers returns the registered ones with their addresses for other brokers, the fenced ones last
 * @param lookups threads that resolve host names
 */
public record LinkEnvironment(NodeConfig config, Supplier<DynamicBrokerConfig> settings,
        Supplier<String> clusterId, Supplier<Stream<Node>> brokers,
        Executor lookups, LinkSecurity security, Clock clock, FaultHandler faults) {}
