package io.tidemark.broker.transaction.partition;

import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.transaction.MarkerWriter;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.task.Countdown;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Sends transaction markers to the leaders of their partitions, one request to each leader. Thread-safe.
 *
 * <p>UNKNOWN_TOPIC_OR_PARTITION is reported only when the partition was deleted, or has become a mirror's copy,
 * according to this broker's own metadata, in which every partition that the coordinator's records name was writable
 * once. A leader that returns the error may only be behind with its metadata.
 *
 * @param peers not those of {@link TransactionVerifier}, whose requests would queue behind markers that wait for
 *             replicas
 */
public record MarkerSender(Supplier<ClusterImage> images, Peers peers) implements MarkerWriter {
    /** How long a leader may take to respond, in milliseconds: longer than it waits for the replicas. */
    static final int TIMEOUT_MS = MarkerAppends.TIMEOUT_MS + 2_500;

    private static final short VERSION = 2;

    @Override
    public void write(TransactionEnd end, Set<TopicPartition> partitions,
            Consumer<Map<TopicPartition, Errors>> callback) {
        Map<TopicPartition, Errors> results = new ConcurrentHashMap<>();
        Map<Integer, List<TopicPartition>> byLeader = new HashMap<>();
        ClusterImage image = images.get();
        for (TopicPartition each : partitions) {
            PartitionImage known = find(image, each);
            if (known == null)
                results.put(each, Errors.UNKNOWN_TOPIC_OR_PARTITION);
            else if (known.hasLeader())
                byLeader.computeIfAbsent(known.leader(), _ -> new ArrayList<>()).add(each);
            else
                results.put(each, Errors.LEADER_NOT_AVAILABLE);
        }
        if (byLeader.isEmpty()) {
            callback.accept(results);
            return;
        }
        Countdown missing = new Countdown(byLeader.size(), () -> callback.accept(results));
        byLeader.forEach((leader, led) -> peers.send(leader, VERSION, request(end, led), TIMEOUT_MS,
                response -> {
                    led.forEach(each -> results.put(each, Errors.NETWORK_EXCEPTION));
                    read(response, image, results);
                    missing.countDown();
                }));
    }

    private static @Nullable PartitionImage find(ClusterImage image, TopicPartition partition) {
        TopicImage topic = image.topics().topic(partition.topic());
        return topic == null || image.mirrors().isReadOnly(topic.id())
                || partition.partition() >= topic.partitions().size() ? null
                        : topic.partitions().get(partition.partition());
    }

    private static WriteTxnMarkersRequestData request(TransactionEnd end, List<TopicPartition> partitions) {
        Map<String, WritableTxnMarkerTopic> topics = new HashMap<>();
        for (TopicPartition each : partitions)
            topics.computeIfAbsent(each.topic(), name -> new WritableTxnMarkerTopic().setName(name))
                    .partitionIndexes()
                    .add(each.partition());
        return new WriteTxnMarkersRequestData().setMarkers(List.of(new WritableTxnMarker()
                .setProducerId(end.producerId())
                .setProducerEpoch(end.producerEpoch())
                .setTransactionResult(end.isCommit())
                .setCoordinatorEpoch(end.coordinatorEpoch())
                .setTransactionVersion((byte) end.version())
                .setTopics(List.copyOf(topics.values()))));
    }

    /** Reads the results of the partitions that were sent. */
    private static void read(@Nullable ApiMessage message, ClusterImage image,
            Map<TopicPartition, Errors> results) {
        if (!(message instanceof WriteTxnMarkersResponseData response))
            return;
        response.markers().forEach(marker -> marker.topics().forEach(topic -> topic.partitions()
                .forEach(each -> results.replace(new TopicPartition(topic.name(), each.partitionIndex()),
                        MarkedTopicField.contradicts(topic, image) ? Errors.NOT_LEADER_OR_FOLLOWER
                                : translate(Errors.forCode(each.errorCode()))))));
    }

    private static Errors translate(Errors error) {
        return error == Errors.UNKNOWN_TOPIC_OR_PARTITION ? Errors.NOT_LEADER_OR_FOLLOWER : error;
    }
}
