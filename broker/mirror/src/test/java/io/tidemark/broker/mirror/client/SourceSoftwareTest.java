package io.tidemark.broker.mirror.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.KnownFeatures;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.junit.jupiter.api.Test;

class SourceSoftwareTest {
    private static ApiVersionsResponseData withLevel(int level) {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        response.supportedFeatures().add(new ApiVersionsResponseData.SupportedFeatureKey()
                .setName("metadata.version").setMaxVersion((short) level));
        return response;
    }

    @Test
    void neitherTidemarkNorAnUnknownServerPassesForKafka() {
        assertThat(SourceSoftware.isKafka(withLevel(KnownFeatures.ALL.getFirst().getMaxLevel()))).isFalse();
        assertThat(SourceSoftware.isKafka(new ApiVersionsResponseData())).isFalse();
        assertThat(SourceSoftware.isKafka(withLevel(7))).isTrue();
    }
}
