package io.tidemark.common.metadata.image;

import io.tidemark.common.metadata.record.SupportedFeature;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The features and levels that this release supports (KIP-584), as a node registers them. */
public final class KnownFeatures {
    /** The feature that determines which records may be written. */
    public static final String METADATA_VERSION = "metadata.version";

    /** The level of {@link #METADATA_VERSION} from which there are delegation tokens. */
    public static final int WITH_DELEGATION_TOKENS = 2;

    /** The level of {@link #METADATA_VERSION} from which topics may validate schemas. */
    public static final int WITH_SCHEMA_VALIDATION = 3;

    /** The level of {@link #METADATA_VERSION} from which there are mirrors. */
    public static final int WITH_MIRRORS = 3;

    /** The level of {@link #METADATA_VERSION} from which there are restore points and restores. */
    public static final int WITH_BACKUPS = 4;

    /** The level of {@link #METADATA_VERSION} from which deleted topics are kept until they are purged. */
    public static final int WITH_DELETED_TOPICS = 4;
    /** The level of {@link #METADATA_VERSION} from which there is an audit trail. */
    public static final int WITH_AUDIT_TRAIL = 5;

    /**
     * The feature that determines how clients end transactions (KIP-890); from level 2 on each ends with a new producer
     * epoch.
     */
    public static final String TRANSACTION_VERSION = "transaction.version";

    /** The feature that determines which protocols groups may use; from level 1 on there are consumer groups (KIP-848). */
    public static final String GROUP_VERSION = "group.version";

    /** The feature that determines whether groups may be streams groups (KIP-1071); from level 1 on they may. */
    public static final String STREAMS_VERSION = "streams.version";

    /**
     * The feature that determines whether there are share groups (KIP-932). Kafka needs level 2 for dead-letter
     * topics (KIP-1191); here they work at level 1 too.
     */
    public static final String SHARE_VERSION = "share.version";

    /** The levels of a new cluster. */
    public static final Map<String, Integer> OF_NEW_CLUSTERS = Map.of(METADATA_VERSION, 5,
            TRANSACTION_VERSION, 2, GROUP_VERSION, 1, STREAMS_VERSION, 1, SHARE_VERSION, 2);

    /** All supported features. */
    public static final List<SupportedFeature> ALL = List.of(feature(METADATA_VERSION, 1, 5),
            feature(TRANSACTION_VERSION, 0, 2), feature(GROUP_VERSION, 0, 1), feature(STREAMS_VERSION, 0, 1),
            feature(SHARE_VERSION, 0, 2));

    /** The features that a node announces to others: {@link #ALL}, and its {@link NodeRevision}. */
    public static final List<SupportedFeature> ANNOUNCED = Stream
            .concat(ALL.stream(), NodeRevision.announcement()).toList();

    /** Whether groups may use the newer protocol of consumers (KIP-848). */
    public static boolean hasConsumerGroups(ClusterImage image) {
        return image.features().level(GROUP_VERSION) > 0;
    }

    /** Whether groups may be those of Kafka Streams applications (KIP-1071). */
    public static boolean hasStreamsGroups(ClusterImage image) {
        return image.features().level(STREAMS_VERSION) > 0;
    }

    /** Whether there are share groups (KIP-932). */
    public static boolean hasShareGroups(ClusterImage image) {
        return image.features().level(SHARE_VERSION) > 0;
    }

    /** Whether all nodes keep the audit trail's events and protect its topic. */
    public static boolean hasAuditTrail(ClusterImage image) {
        return image.features().level(METADATA_VERSION) >= WITH_AUDIT_TRAIL;
    }

    /** Returns why a controller with these features must not use an image, as a sentence; empty if it may. */
    public static Optional<String> refusalOfController(int nodeId, List<SupportedFeature> features,
            ClusterImage image) {
        int level = image.features().level(METADATA_VERSION);
        return level == 0 || isAmong(features, METADATA_VERSION, level) ? Optional.empty()
                : Optional.of(
                        "Controller %d does not support level %d of %s, which the cluster has and cannot lower:"
                                .formatted(nodeId, level, METADATA_VERSION)
                                + " start it with the release that has raised the level, or a later one.");
    }

    /** Whether a level is within the range of one of these features. */
    public static boolean isAmong(List<SupportedFeature> features, String name, int level) {
        return features.stream().anyMatch(each -> each.getName().equals(name) && each.getMinLevel() <= level
                && level <= each.getMaxLevel());
    }

    static SupportedFeature feature(String name, int minLevel, int maxLevel) {
        return SupportedFeature.newBuilder().setName(name).setMinLevel(minLevel).setMaxLevel(maxLevel)
                .build();
    }

    private KnownFeatures() {}
}
