package io.tidemark.broker.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.MirrorDescription;
import io.tidemark.common.mirror.MirrorRequest;
import io.tidemark.common.mirror.MirrorTopicFilter;
import io.tidemark.common.mirror.SourceMetadata;
import io.tidemark.controller.decision.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class MirrorRequestsTest {
    private static final ClusterImage IMAGE = ClusterImage.EMPTY
            .replay(Events.featureLevel("metadata.version", 3))
            .replay(Events.record().setMirrorChanged(Events.mirror("m")).build());

    private final MirrorRequest.Builder request = MirrorRequest.newBuilder().setName("m");

    @Test
    void aClientCannotApplyMetadata() {
        request.getChangeBuilder().setApply(SourceMetadata.getDefaultInstance());
        assertThat(MirrorRequests.refuse(IMAGE, request.build()).orElseThrow().why())
                .contains("Only brokers");
    }

    @Test
    void alteredClientConfigsAreValidated() {
        request.getChangeBuilder().getAlterBuilder().addFields(MirrorChanged.CLIENT_CONFIGS_FIELD_NUMBER)
                .getDefinitionBuilder().addClientConfigsBuilder().setKey("security.protocol")
                .setValue("PIGEON");
        assertThat(MirrorRequests.refuse(IMAGE, request.build())).map(Refusal::error)
                .contains(Errors.INVALID_CONFIG);
    }

    @Test
    void aClientCannotDiscardAProtectedCopyThatItsSourceHasOvertaken() {
        Uuid id = new Uuid(1, 1);
        ClusterImage image = IMAGE.replay(Events.topic(id, "orders"));
        request.getChangeBuilder().getAdjustBuilder().addPartitionsBuilder().setTopicId(UuidValues.of(id))
                .getBoundsBuilder().setBaseOffset(9).setLogStartOffset(9);
        assertThat(MirrorRequests.refuse(image, request.build())).isEmpty();
        image = image.replay(
                Events.config(ConfigResourceType.TOPIC, "orders",
                        Map.of("deletion.protection.enable", "true")));
        assertThat(MirrorRequests.refuse(image, request.build())).map(Refusal::error)
                .contains(Errors.POLICY_VIOLATION);
    }

    @Test
    void aNamedMirrorMustExist() {
        request.setDescribe(MirrorTopicFilter.getDefaultInstance());
        assertThat(MirrorRequests.refuse(IMAGE, request.build())).isEmpty();
        assertThat(MirrorRequests.refuse(IMAGE, request.setName("n").build())).map(Refusal::error)
                .contains(Errors.RESOURCE_NOT_FOUND);
    }

    @Test
    void aDescriptionHasNoSecrets() {
        List<MirrorDescription> described = new ArrayList<>();
        new MirrorDescriptions((_, done) -> done.accept(List.of()),
                _ -> MirrorDescription.getDefaultInstance())
                .describe(IMAGE, IMAGE.mirrors().all(), _ -> true, described::addAll);
        assertThat(described).asString().contains("ssl.key.password").doesNotContain("hunter2");
    }
}
