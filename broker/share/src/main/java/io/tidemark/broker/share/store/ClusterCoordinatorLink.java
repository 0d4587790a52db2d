package io.tidemark.broker.share.store;

import io.tidemark.broker.peer.AwaitedResponse;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.state.RequestOrder;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.share.state.StateRequest;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.port.Shard;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds coordinators in the metadata. Calls those on this broker directly. Owned by the shard. */
final class ClusterCoordinatorLink implements CoordinatorLink {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterCoordinatorLink.class);

    private final Shard shard;
    private final MetadataCache images;
    private final ShareCoordinators here;
    private final Peers peers;
    private final Runnable topicCreation;
    private final int responseTimeoutMs;

    /** How many requests to each broker were given up. */
    private final Map<Integer, Long> rounds = new HashMap<>();

    /**
     * @param here the coordinators on this broker
     * @param peers connections to other brokers
     * @param topicCreation starts to create the topic of the coordinators, if it does not do so yet
     * @param responseTimeoutMs how long a coordinator may take to respond: longer than it waits for its replicas
     */
    ClusterCoordinatorLink(Shard shard, MetadataCache images, ShareCoordinators here, Peers peers,
            Runnable topicCreation,
            int responseTimeoutMs) {
        this.shard = shard;
        this.images = images;
        this.here = here;
        this.peers = peers;
        this.topicCreation = topicCreation;
        this.responseTimeoutMs = responseTimeoutMs;
    }

    @Override
    public int brokerOf(String coordinatorKey) {
        PartitionImage coordinator = images.get().topics().coordinator(Topic.SHARE_GROUP_STATE_TOPIC_NAME,
                coordinatorKey);
        if (coordinator != null)
            return coordinator.leader();
        topicCreation.run();
        return PartitionImage.NO_LEADER;
    }

    @Override
    public <T> void send(int broker, StateMessages<T> messages, String groupId,
            List<StateRequest<T>> requests,
            Consumer<@Nullable List<T>> callback) {
        AwaitedResponse<List<T>> response = new AwaitedResponse<>(shard, 2L * responseTimeoutMs, results -> {
            if (results == null)
                rounds.merge(broker, 1L, Long::sum);
            callback.accept(results);
        });
        if (broker == images.brokerId()) {
            here.serve(requests, null, response::arrived);
            return;
        }
        ApiMessage message = messages.request(groupId, requests);
        orderOf(broker, requests).addTo(message);
        peers.send(broker, messages.version(), message, responseTimeoutMs,
                answer -> response.arrived(answer == null ? null
                        : results(messages, groupId, requests, answer)));
    }

    private RequestOrder orderOf(int broker, List<? extends StateRequest<?>> requests) {
        Map<Integer, Integer> leaderEpochs = new HashMap<>();
        TopicImage topic = images.get().topics().topic(Topic.SHARE_GROUP_STATE_TOPIC_NAME);
        if (topic != null)
            for (StateRequest<?> each : requests) {
                int coordinator = TopicsImage.partitionOf(each.partition().coordinatorKey(),
                        topic.partitions().size());
                leaderEpochs.put(coordinator, topic.partitions().get(coordinator).leaderEpoch());
            }
        return new RequestOrder(images.brokerId(), images.ownBrokerEpoch(), rounds.getOrDefault(broker, 0L),
                leaderEpochs);
    }

    private static <T> List<T> results(StateMessages<T> messages, String groupId,
            List<StateRequest<T>> requests,
            ApiMessage response) {
        Map<SharePartitionId, T> results = new HashMap<>();
        try {
            results = messages.results(groupId, response);
        } catch (IllegalArgumentException e) {
            LOG.error("A share coordinator sent a state that this version does not support", e);
        }
        Map<SharePartitionId, T> found = results;
        return requests.stream().map(each -> {
            T result = found.get(each.partition());
            return result == null ? each.failed(Errors.UNKNOWN_SERVER_ERROR) : result;
        }).toList();
    }
}
