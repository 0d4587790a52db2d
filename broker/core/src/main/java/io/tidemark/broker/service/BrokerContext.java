package io.tidemark.broker.service;

import io.tidemark.broker.access.Authorization;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.metrics.ReplicaReadings;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * What the broker provides to a {@link BrokerService}. Thread-safe.
 *
 * @param metadataShard applies the metadata, and owns what belongs to no partition
 * @param io threads that may block
 * @param images the newest metadata
 * @param replicas the partitions of this broker
 * @param readings the offsets of these partitions, for metrics
 * @param forwarding sends requests to the active controller
 * @param peers returns new connections to the other brokers, which the node closes when it stops. A connection's
 *     responses arrive in order, so requests that may take long need their own
 */
public record BrokerContext(NodeConfig config, Clock clock, Randomness randomness, Shard metadataShard,
        Executor io,
        MetadataCache images, ReplicaHost replicas, ReplicaReadings readings, Forwarding forwarding,
        TopicCreator topics, Authorization authorization, Supplier<Peers> peers, MemoryBudgets budgets) {}
