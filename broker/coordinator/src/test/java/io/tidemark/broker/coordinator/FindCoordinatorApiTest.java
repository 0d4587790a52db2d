package io.tidemark.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.DirectRequests;
import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.task.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.junit.jupiter.api.Test;

/** The coordinators of share partitions; the expected errors are those of Kafka 4.4.0. */
class FindCoordinatorApiTest {
    private static final Uuid TOPIC = new Uuid(1, 1);
    private static final String KEY = "crew:" + TOPIC + ":0";

    private final MetadataCache images = new MetadataCache(NodeConfigs.of(), null);
    private final List<String> created = new ArrayList<>();
    private final DirectRequests requests = new DirectRequests();

    FindCoordinatorApiTest() {
        requests.add(new FindCoordinatorApi(images, new TopicCreator((_, _, body, _, _,
                _) -> ((CreateTopicsRequestData) body).topics().forEach(each -> created.add(each.name())))));
    }

    private Errors find(int version, String key) {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData()
                .setKeyType(CoordinatorType.SHARE.id()).setKey(key).setCoordinatorKeys(List.of(key));
        List<Errors> errors = new ArrayList<>();
        requests.serve((short) version, request, answer -> {
            FindCoordinatorResponseData response = (FindCoordinatorResponseData) answer;
            List<Coordinator> found = response.coordinators();
            errors.add(Errors.forCode(found.isEmpty() ? response.errorCode() : found.getFirst().errorCode()));
        });
        return errors.getFirst();
    }

    @Test
    void theFirstRequestCreatesTheTopic() {
        assertThat(find(6, KEY)).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(created).containsExactly(Topic.SHARE_GROUP_STATE_TOPIC_NAME);
    }

    @Test
    void keysHaveAGroupATopicIdAndAPartition() {
        images.set(ClusterImage.EMPTY.replay(List.of(Events.registered(1, 10), Events.unfenced(1, 10),
                Events.topic(TOPIC, Topic.SHARE_GROUP_STATE_TOPIC_NAME),
                Events.created(Events.partition(TOPIC, 0, 1))), 4).after());
        for (String valid : List.of(KEY, "a:" + KEY, "crew:" + TOPIC + ":-1",
                "crew:" + Uuid.ZERO_UUID + ":9"))
            assertThat(find(6, valid)).as(valid).isEqualTo(Errors.NONE);
        for (String invalid : List.of("", "crew", "a:b:c", ":" + TOPIC + ":0", "crew:" + TOPIC + ":x",
                "crew:" + TOPIC + ":", "crew::0", "::", TOPIC + ":0"))
            assertThat(find(6, invalid)).as(invalid).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(created).isEmpty();
    }

    @Test
    void staleCoordinatorNamesAFollowerInsteadOfAnError() {
        images.set(ClusterImage.EMPTY.replay(List.of(Events.registered(1, 10), Events.unfenced(1, 10),
                Events.registered(2, 20), Events.unfenced(2, 20),
                Events.topic(TOPIC, Topic.GROUP_METADATA_TOPIC_NAME),
                Events.created(Events.partition(TOPIC, 0, 1, 2))), 6).after());
        images.reportStaleLeader(new TopicIdPartition(TOPIC, 0, Topic.GROUP_METADATA_TOPIC_NAME), true);
        List<Integer> found = new ArrayList<>();
        requests.serve((short) 2, new FindCoordinatorRequestData().setKey("crew"),
                response -> found.add(((FindCoordinatorResponseData) response).nodeId()));
        assertThat(found).containsExactly(2);
    }

    @Test
    void earlierVersionsHaveNoSharePartitions() {
        for (int version = 0; version < 6; version++)
            assertThat(find(version, KEY)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(created).isEmpty();
    }

    @Test
    void factorOfThisBrokerIsRequestedAndAShortageIsExplainedUntilBrokersChange() {
        String name = Topic.GROUP_METADATA_TOPIC_NAME;
        TopicCreator creator = new TopicCreator((_, _, body, _, _, callback) -> {
            CreateTopicsResponseData refusal = new CreateTopicsResponseData();
            refusal.topics().add(new CreatableTopicResult().setName(name)
                    .setErrorCode(Errors.INVALID_REPLICATION_FACTOR.code()).setErrorMessage(
                            "Needs " + ((CreateTopicsRequestData) body).topics().find(name)
                                    .replicationFactor()));
            callback.accept(new Outcome.Answered<>(refusal));
        });
        creator.defineInternal(name, NodeConfigs.of("offsets.topic.replication.factor=3"), Map.of());
        DirectRequests refused = new DirectRequests();
        refused.add(new FindCoordinatorApi(images, creator));
        List<String> messages = new ArrayList<>();
        refused.serve((short) 2, new FindCoordinatorRequestData().setKey("crew"),
                response -> messages.add(((FindCoordinatorResponseData) response).errorMessage()));
        assertThat(messages.getFirst()).contains("Needs 3", "lower offsets.topic.replication.factor");

        creator.onDelta(ClusterImage.EMPTY.replay(List.of(Events.registered(2, 20)), 1));
        assertThat(creator.shortage(name)).isEmpty();
    }
}
