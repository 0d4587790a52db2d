package io.tidemark.common.access;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.SupportedFeature;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which brokers have an authorizer. Each registers that as the level of a feature, of which the cluster has no level. A
 * broker that may serve without one on purpose registers nothing. Stateless.
 */
public final class BrokerAuthorizers {
    private static final String FEATURE = "authorizer";
    private static final int ABSENT = 0;
    private static final int PRESENT = 1;

    private BrokerAuthorizers() {}

    /** Returns all features with which a broker registers. */
    public static List<SupportedFeature> featuresOf(NodeConfig config) {
        int level = config.get(SecurityKeys.AUTHORIZER_CLASS_NAME).isEmpty() ? ABSENT : PRESENT;
        if (level == ABSENT && config.get(SecurityKeys.ALLOW_SECURITY_REMOVAL))
            return KnownFeatures.ANNOUNCED;
        return Stream.concat(KnownFeatures.ANNOUNCED.stream(), Stream.of(
                SupportedFeature.newBuilder().setName(FEATURE).setMinLevel(level).setMaxLevel(level).build()))
                .toList();
    }

    public static boolean anyHasOne(ClusterImage image) {
        return !brokersAt(PRESENT, image).isEmpty();
    }

    /** Names the brokers that would ignore ACLs, in a sentence. A fenced one counts, since it may still be running. */
    public static Optional<String> missing(ClusterImage image) {
        return Optional.of(brokersAt(ABSENT, image)).filter(ids -> !ids.isEmpty())
                .map(ids -> ("These brokers have no authorizer, and would ignore the ACLs: %s. Restart them with %s,"
                        + " or unregister those that are gone.")
                        .formatted(String.join(", ", ids), SecurityKeys.AUTHORIZER_CLASS_NAME));
    }

    /** Like {@link #missing}, but empty for a cluster that is open as a whole. */
    public static Optional<String> missingOnSome(ClusterImage image) {
        return missing(image).filter(_ -> anyHasOne(image));
    }

    private static List<String> brokersAt(int level, ClusterImage image) {
        return image.brokers().all().stream().filter(each -> each.supports(FEATURE, level))
                .map(BrokerImage::id)
                .map(String::valueOf).toList();
    }
}
