package io.tidemark.broker.node;

import io.tidemark.broker.peer.BrokerAddresses;
import io.tidemark.broker.peer.BrokerCalls;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.share.DeadLetters;
import io.tidemark.broker.share.deadletter.DeadLetterWriter;
import io.tidemark.common.metrics.MetricSource;
import java.util.List;
import java.util.Optional;

/** Writes what the share groups of this broker's partitions give up to their dead-letter topics. */
final class DeadLetterService implements BrokerService {
    private final BrokerContext context;

    /** Separate connections for letters, since their responses wait for replication. */
    private final BrokerCalls calls;
    private final DeadLetterWriter writer;

    DeadLetterService(BrokerContext context, ReplicaHost host) {
        this.context = context;
        // A fenced broker leads no partition, so no request is sent to it.
        BrokerAddresses unfenced = broker -> context.images().isAlive(broker) ? context.address(broker)
                : Optional.empty();
        calls = new BrokerCalls(context.firstShard(), unfenced, context.lookups(), context.linkSecurity());
        writer = new DeadLetterWriter(context.firstShard(), context.images(), host, context.forwarding(),
                calls, context.environment().clock(), context.io());
    }

    DeadLetters letters() {
        return writer;
    }

    @Override
    public List<MetricSource> metrics() {
        return List.of(writer.metrics());
    }

    @Override
    public void close() {
        context.firstShard().execute(calls::close);
    }
}
