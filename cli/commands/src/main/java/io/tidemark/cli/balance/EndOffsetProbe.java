package io.tidemark.cli.balance;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.plan.BrokerLatency;
import io.tidemark.common.port.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.RetriableException;

/**
 * Measures how long the brokers take for a small request. It asks for the end of one log on each broker, which the
 * thread that also serves that broker's clients looks up.
 */
final class EndOffsetProbe implements BrokerLatency {
    /** The most brokers that are asked. */
    private static final int MAX_BROKERS = 20;

    private final ClusterClient client;
    private final Clock clock;

    EndOffsetProbe(ClusterClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    @Override
    public OptionalLong measure(Map<TopicPartition, TopicPartitionInfo> partitions) throws CommandException {
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        onePerLeader(partitions).values().stream().limit(MAX_BROKERS)
                .forEach(each -> request.put(each, OffsetSpec.latest()));
        if (request.isEmpty())
            return OptionalLong.empty();
        long started = clock.monotonicNanos();
        return client.awaitUnless(RetriableException.class, client.admin().listOffsets(request).all())
                .isEmpty()
                        ? OptionalLong.empty()
                        : OptionalLong.of(clock.monotonicNanos() - started);
    }

    /** The first partition by name that each broker leads, so that repeated measurements ask for the same. */
    private static Map<Integer, TopicPartition> onePerLeader(
            Map<TopicPartition, TopicPartitionInfo> partitions) {
        Map<Integer, TopicPartition> chosen = new TreeMap<>();
        partitions.forEach((id, info) -> {
            if (info.leader() != null && !info.leader().isEmpty())
                chosen.merge(info.leader().id(), id,
                        (a, b) -> a.toString().compareTo(b.toString()) <= 0 ? a : b);
        });
        return chosen;
    }
}
