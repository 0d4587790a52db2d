package io.tidemark.common.metadata.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.record.SupportedFeature;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class NodeRevisionTest {
    private static final List<SupportedFeature> OF_1_1_0 = List
            .of(KnownFeatures.feature("mirror.revision", 1, 1));
    private static final List<SupportedFeature> OF_1_2_0 = List
            .of(KnownFeatures.feature("write.settings", 1, 1));

    private ClusterImage image = ClusterImage.EMPTY;

    private void register(int broker, List<SupportedFeature> features) {
        image = image.replay(Events.record().setBrokerRegistered(Events
                .registration(broker, image.endOffset()).clearFeatures().addAllFeatures(features)).build());
    }

    @Test
    void theSmallestRevisionFollowsTheBrokersInBothDirections() {
        register(1, KnownFeatures.ANNOUNCED);
        register(2, OF_1_1_0);
        assertThat(image.smallestRevision()).isZero();

        register(2, KnownFeatures.ANNOUNCED);
        assertThat(image.smallestRevision()).isEqualTo(NodeRevision.CURRENT);

        register(1, OF_1_2_0);
        assertThat(image.smallestRevision()).isEqualTo(NodeRevision.PREVIOUS);
    }

    @Test
    void votersCountToo() {
        register(1, KnownFeatures.ANNOUNCED);
        image = image.replay(Events.record().setVoterAdded(Events.voterAdded(7, new Uuid(7, 7))
                .getVoterAdded().toBuilder().clearFeatures().addAllFeatures(OF_1_2_0)).build());

        assertThat(image.smallestRevision()).isEqualTo(NodeRevision.PREVIOUS);
    }

    @Test
    void thePreviousReleaseFindsEveryFeatureThatItChecks() {
        assertThat(List.of("damaged.replicas", "full.replicas", "mirror.revision", "write.settings",
                "share.ordering", "scheduler"))
                .allMatch(name -> KnownFeatures.isAmong(KnownFeatures.ANNOUNCED, name, 1));
    }
}
