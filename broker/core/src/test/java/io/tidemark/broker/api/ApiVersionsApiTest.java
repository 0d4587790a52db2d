package io.tidemark.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.FeatureLevelChanged;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.List;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Tests the feature levels and version ranges in ApiVersions. */
class ApiVersionsApiTest {
    /** KIP-584: versions before 3 have no fields for features. */
    @Test
    void featuresAreReturnedFromVersionThreeOn() {
        ClusterImage image = ClusterImage.EMPTY.replay(MetadataRecord.newBuilder().setFeatureLevelChanged(
                FeatureLevelChanged.newBuilder().setName("metadata.version").setLevel(1)).build());
        ApiVersionsResponseData response = ApiVersionsApi.withFeatures(new ApiVersionsResponseData(), image,
                (short) 3);
        assertThat(response.finalizedFeatures().find("metadata.version").maxVersionLevel())
                .isEqualTo((short) 1);
        assertThat(response.supportedFeatures().find("metadata.version").maxVersion()).isEqualTo((short) 5);
        assertThat(response.finalizedFeaturesEpoch()).isEqualTo(image.endOffset());
        assertThat(ApiVersionsApi.withFeatures(new ApiVersionsResponseData(), image, (short) 2))
                .isEqualTo(new ApiVersionsResponseData());
    }

    /** Clients that use version 3 close the connection if a feature's lowest level is 0 (KIP-1022). */
    @Test
    void oldClientsGetNoFeatureWithLevelZero() {
        assertThat(features((short) 3)).containsExactly("metadata.version");
        assertThat(features((short) 4)).contains("metadata.version", "transaction.version");
    }

    private static List<String> features(short version) {
        return ApiVersionsApi.withFeatures(new ApiVersionsResponseData(), ClusterImage.EMPTY, version)
                .supportedFeatures().stream().map(SupportedFeatureKey::name).toList();
    }

    /**
     * KIP-511: the response to a version that is not served contains the served versions of ApiVersions, and nothing
     * else.
     */
    @Test
    void unservedVersionGetsOnlyTheRangeOfApiVersions() {
        ApiVersionsResponseData response = new ApiRouter(1, List.of(), List.of(),
                (_, _, responder) -> responder.closeConnection(), () -> ClusterImage.EMPTY)
                .unservedApiVersions();
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.UNSUPPORTED_VERSION);
        assertThat(response.apiKeys()).singleElement()
                .matches(each -> each.apiKey() == ApiKeys.API_VERSIONS.id && each.maxVersion() == 5);
    }
}
