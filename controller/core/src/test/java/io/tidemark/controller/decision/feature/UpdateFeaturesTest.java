package io.tidemark.controller.decision.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.SupportedFeature;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.VoterAdded;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.ControllerResult;
import java.util.List;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpdateFeaturesTest {
    private static final int UPGRADE = 1;
    private static final int SAFE_DOWNGRADE = 2;
    private static final int UNSAFE_DOWNGRADE = 3;

    private final UpdateFeatures decision = new UpdateFeatures(List.of(feature("metadata.version", 1, 3),
            feature("group.version", 0, 2), feature("only.here", 0, 1)));

    /** Brokers support metadata.version from 1 to 3 and group.version up to 2; the cluster's levels are 2 and 1. */
    private final ClusterImage image = level(level(broker(broker(ClusterImage.EMPTY, 0, 2), 1, 2),
            "metadata.version", 2), "group.version", 1);

    private static SupportedFeature feature(String name, int min, int max) {
        return SupportedFeature.newBuilder().setName(name).setMinLevel(min).setMaxLevel(max).build();
    }

    private static ClusterImage broker(ClusterImage image, int id, int groupVersion) {
        return image
                .replay(Events.record().setBrokerRegistered(Events.registration(id, ClusterImages.epoch(id))
                        .addFeatures(feature("group.version", 0, groupVersion))).build());
    }

    private static ClusterImage level(ClusterImage image, String name, int level) {
        return image.replay(Events.featureLevel(name, level));
    }

    @Test
    void featuresGoUpAndDownAndOff() {
        ControllerResult<UpdateFeaturesResponseData> controllerResult = decide(image,
                update("metadata.version", 3, UPGRADE),
                update("group.version", 0, SAFE_DOWNGRADE));
        assertThat(controllerResult.response().errorCode()).isZero();
        assertThat(controllerResult.response().results()).hasSize(2);
        ClusterImage after = ClusterImages.replayed(image, controllerResult.records());
        assertThat(after.features().level("metadata.version")).isEqualTo(3);
        assertThat(after.features().level("group.version")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1, 7, 1", "1, 13, 1", "1, 14, 2", "1, 32, 2", "1, 33, 3", "3, 21, 3", "3, 33, 3"})
    void anUpgradeToAReleaseOfKafkaStoresOnlyOwnLevels(int before, int kafkaLevel, int after) {
        ClusterImage cluster = level(image, "metadata.version", before);

        ControllerResult<UpdateFeaturesResponseData> result = decide(cluster,
                update("metadata.version", kafkaLevel, UPGRADE),
                update("kraft.version", 1, UPGRADE), update("eligible.leader.replicas.version", 1, UPGRADE));

        assertThat(result.response().results()).hasSize(3);
        assertThat(ClusterImages.replayed(cluster, result.records()).features())
                .isEqualTo(level(image, "metadata.version", after).features());
    }

    @Test
    void anOlderBrokerBlocksTheUpgradeToAReleaseOfKafka() {
        ClusterImage mixed = image
                .replay(Events.record().setBrokerRegistered(Events.registration(5, ClusterImages.epoch(5))
                        .clearFeatures().addFeatures(feature("metadata.version", 1, 2))).build());

        ControllerResult<UpdateFeaturesResponseData> result = decide(mixed,
                update("metadata.version", 33, UPGRADE));

        assertThat(result.records()).isEmpty();
        assertThat(result.response().errorMessage()).contains("level 3, since broker 5 does not support it");
    }

    @Test
    void ownLevelsStayBelowThoseOfKafka() {
        assertThat(KnownFeatures.isAmong(KnownFeatures.ALL, "metadata.version", KafkaLevels.OLDEST))
                .isFalse();
    }

    @Test
    void theSameLevelAgainIsNoRecord() {
        ControllerResult<UpdateFeaturesResponseData> controllerResult = decide(image,
                update("metadata.version", 2, UPGRADE),
                update("group.version", 1, UNSAFE_DOWNGRADE));
        assertThat(controllerResult.response().errorCode()).isZero();
        assertThat(controllerResult.records()).isEmpty();
    }

    @Test
    void theDeprecatedFlagAllowsADowngrade() {
        assertThat(decide(image, update("group.version", 0, UPGRADE).setAllowDowngrade(true)).records())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "metadata.version | 4 | 1 | INVALID_UPDATE_VERSION | the active controller does not support it",
        "metadata.version | 34 | 1 | INVALID_UPDATE_VERSION | the active controller does not support it",
        "kraft.version | 2 | 1 | INVALID_UPDATE_VERSION | the active controller does not support it",
        "metadata.version | 13 | 2 | INVALID_UPDATE_VERSION | records of level 2 may be in the log",
        "metadata.version | 33 | 2 | INVALID_UPDATE_VERSION | only a downgrade was requested",
        "metadata.version | 1 | 2 | INVALID_UPDATE_VERSION | records of level 2 may be in the log",
        "metadata.version | 1 | 3 | INVALID_UPDATE_VERSION | records of level 2 may be in the log",
        "group.version | 0 | 1 | INVALID_UPDATE_VERSION | no downgrade was requested",
        "group.version | 2 | 2 | INVALID_UPDATE_VERSION | only a downgrade was requested",
        "group.version | -1 | 2 | INVALID_UPDATE_VERSION | a level must not be negative",
        "group.version | 2 | 9 | INVALID_REQUEST | Unknown feature upgrade type",
        "only.here | 1 | 1 | INVALID_UPDATE_VERSION | broker 0 does not support it",
        "no.such.feature | 1 | 1 | INVALID_UPDATE_VERSION | the active controller does not support it"})
    void oneBadUpdateSpoilsAll(String name, short level, int type, Errors error, String why) {
        FeatureUpdateKey good = name.equals("group.version") ? update("metadata.version", 3, UPGRADE)
                : update("group.version", 2, UPGRADE);
        ControllerResult<UpdateFeaturesResponseData> controllerResult = decide(image, good,
                update(name, level, type));
        assertThat(controllerResult.records()).isEmpty();
        assertThat(Errors.forCode(controllerResult.response().errorCode())).isEqualTo(error);
        assertThat(controllerResult.response().errorMessage()).contains(why);
        assertThat(controllerResult.response().results()).isEmpty();
    }

    @Test
    void aFencedBrokerWithoutTheLevelBlocksTheUpgrade() {
        assertThat(decide(broker(image, 5, 1), update("group.version", 2, UPGRADE)).response().errorMessage())
                .contains("broker 5 does not support it");
    }

    @Test
    void aVoterWithoutTheLevelBlocksTheUpgrade() {
        ClusterImage with = image.replay(Events.record().setVoterAdded(VoterAdded.newBuilder().setVoterId(7)
                .setDirectoryId(UuidValue.newBuilder().setHigh(1).setLow(1))
                .addFeatures(feature("group.version", 0, 1))).build());
        assertThat(decide(with, update("group.version", 2, UPGRADE)).response().errorMessage())
                .contains("controller 7 does not support it");
    }

    @Test
    void aFeatureThatIsThereTwiceIsRefused() {
        ControllerResult<UpdateFeaturesResponseData> controllerResult = decide(image,
                update("group.version", 2, UPGRADE),
                update("group.version", 2, UPGRADE));
        assertThat(controllerResult.records()).isEmpty();
        assertThat(Errors.forCode(controllerResult.response().errorCode())).isEqualTo(Errors.INVALID_REQUEST);
    }

    @Test
    void validateOnlyChangesNothing() {
        UpdateFeaturesRequestData request = new UpdateFeaturesRequestData().setValidateOnly(true);
        request.featureUpdates().add(update("group.version", 2, UPGRADE));
        ControllerResult<UpdateFeaturesResponseData> controllerResult = decision.decide(image, request,
                ClusterImages.context());
        assertThat(controllerResult.records()).isEmpty();
        assertThat(controllerResult.response().errorCode()).isZero();
    }

    private static FeatureUpdateKey update(String name, int level, int type) {
        return new FeatureUpdateKey().setFeature(name).setMaxVersionLevel((short) level)
                .setUpgradeType((byte) type);
    }

    private ControllerResult<UpdateFeaturesResponseData> decide(ClusterImage image,
            FeatureUpdateKey... updates) {
        UpdateFeaturesRequestData request = new UpdateFeaturesRequestData();
        for (FeatureUpdateKey each : updates)
            request.featureUpdates().add(each);
        return decision.decide(image, request, ClusterImages.context());
    }
}
