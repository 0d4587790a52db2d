package io.tidemark.broker.mirror.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.KnownFeatures;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.junit.jupiter.api.Test;

class SourceBrokerTest {
    private static ApiVersionsResponseData withLevel(int level) {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        response.supportedFeatures().add(new ApiVersionsResponseData.SupportedFeatureKey()
                .setName("metadata.version").setMaxVersion((short) level));
        return response;
    }

    @Test
    void neitherTidemarkNorAnUnknownServerPassesForKafka() {
        assertThat(SourceBroker.isKafka(withLevel(KnownFeatures.ALL.getFirst().getMaxLevel()))).isFalse();
        assertThat(SourceBroker.isKafka(new ApiVersionsResponseData())).isFalse();
        assertThat(SourceBroker.isKafka(withLevel(7))).isTrue();
    }
}
