package io.tidemark.controller.decision.feature;

import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.SupportedFeature;
import java.util.List;
import java.util.Set;

/**
 * Translates the feature levels that Kafka's tools send for one of its releases. Kafka's levels of {@code
 * metadata.version} begin above Tidemark's, so a number is never both.
 */
final class KafkaLevels {
    /** Kafka's 3.3-IV3, the oldest level of Kafka 4. */
    static final int OLDEST = 7;

    /** Kafka's 3.6-IV2. */
    private static final int WITH_DELEGATION_TOKENS = 14;

    /** Kafka's 4.4-IV2, the release whose protocol is served. */
    private static final int NEWEST = 33;

    /** What level 1 of these features enables in Kafka is always on. */
    private static final Set<String> BUILT_IN = Set.of("kraft.version", "eligible.leader.replicas.version");

    private KafkaLevels() {}

    static boolean isBuiltIn(String feature, int level) {
        return BUILT_IN.contains(feature) && level == 1;
    }

    /** Whether a level stands for a release of Kafka. */
    static boolean isRelease(String feature, int level) {
        return feature.equals(KnownFeatures.METADATA_VERSION) && level >= OLDEST && level <= NEWEST;
    }

    /**
     * Returns the level of {@code metadata.version} for a release. The newest release completes an upgrade, as it does
     * in Kafka; an older one gets the lowest level that has its functions.
     *
     * @param known the features that this controller supports
     */
    static int ofRelease(int kafkaLevel, List<SupportedFeature> known) {
        if (kafkaLevel < NEWEST)
            return kafkaLevel < WITH_DELEGATION_TOKENS ? 1 : KnownFeatures.WITH_DELEGATION_TOKENS;
        return known.stream().filter(each -> each.getName().equals(KnownFeatures.METADATA_VERSION))
                .mapToInt(SupportedFeature::getMaxLevel).max().orElseThrow();
    }
}
