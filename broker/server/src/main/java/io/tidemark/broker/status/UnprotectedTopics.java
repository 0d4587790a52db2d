package io.tidemark.broker.status;

import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.UnprotectedTopic;
import io.tidemark.common.status.WritersPart;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/**
 * Adds to the status the replicated topics whose writers use acks 0 or 1, unless {@code min.acks} or
 * {@code leader.failover.delay.ms} is in effect for them. That is advice for operators, and no decision depends on it.
 * Safe on any thread.
 */
public record UnprotectedTopics(ReplicaHost replicas, MetadataCache images,
        Clock clock) implements BrokerService {
    /** How long a topic is listed after such a write. */
    static final long RECENT_MS = 600_000;

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(NodeOperation.ofTopics(NodeStatusRequest::getIncludeCluster, this::list));
    }

    private void list(OperationCall<List<String>> call) {
        Set<String> wanted = Set.copyOf(call.arguments());
        long sinceMs = clock.monotonicMs() - RECENT_MS;
        replicas.collect(shard -> shard.traffic().withWeakAcksSince(sinceMs), written -> call
                .complete(WritersPart.newBuilder().addAllUnprotectedTopics(select(written, wanted))));
    }

    private List<UnprotectedTopic> select(List<Uuid> written, Set<String> wanted) {
        TopicsImage topics = images.get().topics();
        return written.stream().distinct().map(topics::topic).filter(Objects::nonNull)
                .filter(each -> wanted.isEmpty() || wanted.contains(each.name())).filter(this::isUnprotected)
                .limit(NodeStatusApi.MAX_UNPROTECTED_TOPICS)
                .map(each -> UnprotectedTopic.newBuilder().setTopic(each.name()).build()).toList();
    }

    private boolean isUnprotected(TopicImage topic) {
        return IntStream.range(0, topic.partitions().size())
                .anyMatch(each -> topic.partitions().get(each).replicas().size() > 1)
                && !images.settings().of(topic.name()).requiresAllAcks()
                && images.failoverDelays().ofTopic(topic.name()) == 0;
    }
}
