package io.tidemark.controller.decision.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.ControllerResult;
import java.util.List;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Tests a CreateTopics that a broker sends again because its outcome is unknown. */
class RepeatedCreationTest {
    private static final ClusterImage EMPTY = ClusterImages.ofBrokers(3);

    private final ControllerResult<CreateTopicsResponseData> first = decide(EMPTY, 11L);
    private final ClusterImage created = ClusterImages.replayed(EMPTY, first.records());

    @Test
    void theResponseOfAnAttemptThatWasCommittedIsRepeated() {
        ControllerResult<CreateTopicsResponseData> third = decide(created, 11L, 22L, 33L);

        assertThat(third.records()).isEmpty();
        assertThat(third.response()).isEqualTo(first.response());
    }

    @Test
    void theTopicOfAnotherRequestAlreadyExists() {
        assertThat(decide(created, 22L, 33L).response().topics()).extracting(CreatableTopicResult::errorCode)
                .containsOnly(Errors.TOPIC_ALREADY_EXISTS.code());
    }

    /** The first attempt was lost, or its topics were deleted. */
    @Test
    void aLaterAttemptUsesOtherIds() {
        ControllerResult<CreateTopicsResponseData> second = decide(EMPTY, 11L, 22L);

        assertThat(second.records()).hasSameSizeAs(first.records());
        assertThat(List.of(first, second)).flatMap(each -> List.copyOf(each.response().topics()).stream()
                .map(CreatableTopicResult::topicId).toList()).hasSize(4).doesNotHaveDuplicates();
    }

    private static ControllerResult<CreateTopicsResponseData> decide(ClusterImage image, Long... attempts) {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        for (String name : List.of("orders", "payments"))
            request.topics().add(
                    new CreatableTopic().setName(name).setNumPartitions(4).setReplicationFactor((short) 2));
        return new CreateTopics().decide(image, request,
                ClusterImages.context().withAttempts(List.of(attempts)));
    }
}
