package io.tidemark.broker.mirror.client;

import io.tidemark.common.metadata.image.KnownFeatures;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Recognizes a broker of Apache Kafka by its response to ApiVersions. */
public final class SourceSoftware {
    /** The first version whose response has features. */
    public static final short VERSION = 3;

    /** Kafka's 3.3-IV3. Tidemark's levels are below it. */
    private static final int FIRST_KRAFT_LEVEL = 7;

    private SourceSoftware() {}

    /** Returns whether a broker with these versions serves the request. */
    public static boolean canAsk(ApiVersionsResponseData versions) {
        ApiVersionsResponseData.ApiVersion served = versions.apiKeys().find(ApiKeys.API_VERSIONS.id);
        return served != null && served.minVersion() <= VERSION && served.maxVersion() >= VERSION;
    }

    public static ApiVersionsRequestData request() {
        return new ApiVersionsRequestData().setClientSoftwareName("tidemark-mirror")
                .setClientSoftwareVersion("1");
    }

    /** Only Kafka has its levels of {@code metadata.version}, or with ZooKeeper the request LeaderAndIsr. */
    public static boolean isKafka(ApiVersionsResponseData response) {
        var levels = response.supportedFeatures().find(KnownFeatures.METADATA_VERSION);
        return response.apiKeys().find(ApiKeys.LEADER_AND_ISR.id) != null
                || (levels != null && levels.maxVersion() >= FIRST_KRAFT_LEVEL);
    }
}
