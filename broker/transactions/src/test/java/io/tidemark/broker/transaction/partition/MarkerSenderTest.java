package io.tidemark.broker.transaction.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.replication.replica.ReplicationLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Topic t has two partitions that broker 1 leads, and one that broker 2 leads. */
class MarkerSenderTest {
    private static final Uuid TOPIC = new Uuid(1, 1);
    private static final TransactionEnd END = new TransactionEnd(5, (short) 4, false, 3, (short) 2);

    private ClusterImage image = ClusterImage.EMPTY.replay(List.of(Events.registered(1, 10),
            Events.unfenced(1, 10), Events.registered(2, 20), Events.unfenced(2, 20),
            Events.topic(TOPIC, "t"), Events.created(Events.partition(TOPIC, 0, 1)),
            Events.created(Events.partition(TOPIC, 1, 1)), Events.created(Events.partition(TOPIC, 2, 2))), 8)
            .after();
    private final Map<Integer, WriteTxnMarkersRequestData> requests = new HashMap<>();
    private final Map<Integer, Consumer<@Nullable ApiMessage>> callbacks = new HashMap<>();
    private final List<Map<TopicPartition, Errors>> results = new ArrayList<>();
    private final MarkerSender sender = new MarkerSender(() -> image, (broker, _, request, _, callback) -> {
        requests.put(broker, (WriteTxnMarkersRequestData) request);
        callbacks.put(broker, callback);
    });

    private static TopicPartition t(int partition) {
        return new TopicPartition("t", partition);
    }

    private Consumer<@Nullable ApiMessage> callback(int broker) {
        return Objects.requireNonNull(callbacks.get(broker));
    }

    private void respond(int broker, Errors... errors) {
        WritableTxnMarkerTopicResult topic = new WritableTxnMarkerTopicResult().setName("t");
        for (int i = 0; i < errors.length; i++)
            topic.partitions().add(new WritableTxnMarkerPartitionResult().setPartitionIndex(i)
                    .setErrorCode(errors[i].code()));
        callback(broker).accept(new WriteTxnMarkersResponseData()
                .setMarkers(List.of(new WritableTxnMarkerResult().setTopics(List.of(topic)))));
    }

    @Test
    void eachLeaderGetsOneRequestAndAllResultsAreReportedTogether() {
        sender.write(END, Set.of(t(0), t(1), t(2)), results::add);
        WritableTxnMarker marker = Objects.requireNonNull(requests.get(1)).markers().getFirst();
        assertThat(marker.topics().getFirst().partitionIndexes()).containsExactlyInAnyOrder(0, 1);
        assertThat(new TransactionEnd(marker.producerId(), marker.producerEpoch(), marker.transactionResult(),
                marker.coordinatorEpoch(), marker.transactionVersion())).isEqualTo(END);
        respond(1, Errors.NONE, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(results).isEmpty();
        callback(2).accept(null);
        assertThat(results).containsExactly(Map.of(t(0), Errors.NONE, t(1), Errors.NOT_LEADER_OR_FOLLOWER,
                t(2), Errors.NETWORK_EXCEPTION));
    }

    @Test
    void deletedPartitionsAreReportedAtOnce() {
        TopicPartition gone = new TopicPartition("gone", 0);
        sender.write(END, Set.of(gone, t(3)), results::add);
        assertThat(results).containsExactly(Map.of(gone, Errors.UNKNOWN_TOPIC_OR_PARTITION, t(3),
                Errors.UNKNOWN_TOPIC_OR_PARTITION));
        assertThat(requests).isEmpty();
    }

    @Test
    void aTopicThatHasBecomeACopyGetsNoMarkers() {
        image = image.replay(List.of(Events.record().setMirrorChanged(Events.mirror("m")).build(),
                Events.mirrored(TOPIC, "m", false)), 10).after();

        sender.write(END, Set.of(t(0)), results::add);

        assertThat(results).containsExactly(Map.of(t(0), Errors.UNKNOWN_TOPIC_OR_PARTITION));
        assertThat(requests).isEmpty();
    }

    @Test
    void partitionsMissingInAResponseCountAsFailed() {
        sender.write(END, Set.of(t(1)), results::add);
        respond(1, Errors.NONE);
        assertThat(results).containsExactly(Map.of(t(1), Errors.NETWORK_EXCEPTION));
    }

    @Test
    void aMarkerOutlastsTheSlowestMemberOfTheIsr() {
        assertThat(MarkerAppends.TIMEOUT_MS).isStrictlyBetween(
                (int) ReplicationLimits.DEFAULT.replicaLagTimeMaxMs(), MarkerSender.TIMEOUT_MS);
    }
}
