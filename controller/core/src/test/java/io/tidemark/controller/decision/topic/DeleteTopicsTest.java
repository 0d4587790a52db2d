package io.tidemark.controller.decision.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.ControllerResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class DeleteTopicsTest {
    private static final Uuid NO_SUCH_ID = new Uuid(5, 5);

    private final ClusterImage image = ClusterImages
            .withTopic(ClusterImages.withTopic(ClusterImages.ofBrokers(3), "a", 0, 1), "b", 1, 2)
            .replay(Events.config(ConfigResourceType.TOPIC, "a", Map.of("retention.ms", "1")));

    @Test
    void topicsAreDeletedByNameAndByIdWithTheirConfigs() {
        ControllerResult<DeleteTopicsResponseData> controllerResult = decide(byName("a"), byId(id("b")));
        ClusterImage after = ClusterImages.replayed(image, controllerResult.records());
        assertThat(after.topics().size()).isZero();
        assertThat(after.configs().of(ConfigResource.topic("a")).isEmpty()).isTrue();
        assertThat(controllerResult.response().responses()).hasSize(2).allSatisfy(each -> {
            assertThat(each.errorCode()).isZero();
            assertThat(each.errorMessage()).isNull();
            assertThat(each.topicId()).isEqualTo(id(each.name()));
        });
    }

    @Test
    void theNamesOfOldRequestsAreDeletedToo() {
        ControllerResult<DeleteTopicsResponseData> controllerResult = new DeleteTopics().decide(image,
                new DeleteTopicsRequestData().setTopicNames(List.of("a", "nobody")), ClusterImages.context());
        assertThat(errors(controllerResult)).containsExactly(Errors.NONE, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(ClusterImages.replayed(image, controllerResult.records()).topics().names())
                .containsExactly("b");
    }

    @Test
    void aMissingTopicIsRefusedAndTheOthersAreDeleted() {
        ControllerResult<DeleteTopicsResponseData> controllerResult = decide(byName("nobody"),
                byId(NO_SUCH_ID), byName("a"));
        assertThat(errors(controllerResult)).containsExactly(Errors.UNKNOWN_TOPIC_OR_PARTITION,
                Errors.UNKNOWN_TOPIC_ID, Errors.NONE);
        assertThat(controllerResult.response().responses().find("nobody")).isNotNull();
        assertThat(ClusterImages.replayed(image, controllerResult.records()).topics().names())
                .containsExactly("b");
    }

    @Test
    void anEntryWithBothOrNeitherIsRefused() {
        assertThat(errors(decide(byName("a").setTopicId(id("a")), new DeleteTopicState().setName(null))))
                .containsExactly(Errors.INVALID_REQUEST, Errors.INVALID_REQUEST);
        assertThat(decide(byName("a").setTopicId(id("a"))).records()).isEmpty();
    }

    @Test
    void aTopicThatIsThereTwiceStays() {
        ControllerResult<DeleteTopicsResponseData> controllerResult = decide(byName("a"), byId(id("a")),
                byName("b"),
                byName("b"),
                byName("c"), byName("c"), byId(NO_SUCH_ID), byId(NO_SUCH_ID));
        assertThat(controllerResult.records()).isEmpty();
        assertThat(errors(controllerResult)).hasSize(4).containsOnly(Errors.INVALID_REQUEST);
        DeletableTopicResult a = controllerResult.response().responses().find("a");
        assertThat(a.topicId()).isEqualTo(id("a"));
    }

    @Test
    void nothingIsDeletedWhereDeletingIsSwitchedOff() {
        ControllerResult<DeleteTopicsResponseData> controllerResult = new DeleteTopics().decide(image,
                new DeleteTopicsRequestData().setTopics(List.of(byName("a"), byId(id("b")))),
                ClusterImages.context("delete.topic.enable=false"));
        assertThat(controllerResult.records()).isEmpty();
        assertThat(errors(controllerResult)).containsExactly(Errors.TOPIC_DELETION_DISABLED,
                Errors.TOPIC_DELETION_DISABLED);
    }

    @Test
    void theMetadataLogIsNoTopicToDelete() {
        assertThat(errors(decide(byName("__cluster_metadata")))).containsExactly(
                Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(errors(decide(byId(Uuid.METADATA_TOPIC_ID)))).containsExactly(Errors.UNKNOWN_TOPIC_ID);
    }

    private Uuid id(String name) {
        return ClusterImages.topic(image, name).id();
    }

    private static DeleteTopicState byName(String name) {
        return new DeleteTopicState().setName(name);
    }

    private static DeleteTopicState byId(Uuid id) {
        return new DeleteTopicState().setName(null).setTopicId(id);
    }

    private ControllerResult<DeleteTopicsResponseData> decide(DeleteTopicState... topics) {
        return new DeleteTopics().decide(image, new DeleteTopicsRequestData().setTopics(List.of(topics)),
                ClusterImages.context());
    }

    private static List<Errors> errors(ControllerResult<DeleteTopicsResponseData> controllerResult) {
        List<Errors> errors = new ArrayList<>();
        for (DeletableTopicResult each : controllerResult.response().responses())
            errors.add(Errors.forCode(each.errorCode()));
        return errors;
    }
}
