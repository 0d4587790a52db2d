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

    /** The level of {@link #METADATA_VERSION} from which topics may validate schemas; older brokers ignore those configs. */
    public static final int WITH_SCHEMA_VALIDATION = 3;

    /** The level of {@link #METADATA_VERSION} from which there are mirrors. */
    public static final int WITH_MIRRORS = 3;

    /** The level of {@link #METADATA_VERSION} from which there are restore points and restores. */
    public static final int WITH_BACKUPS = 4;

    /** The level of {@link #METADATA_VERSION} from which deleted topics are kept until they are purged. */
    public static final int WITH_DELETED_TOPICS = 4;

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
    public static final Map<String, Integer> OF_NEW_CLUSTERS = Map.of(METADATA_VERSION, 4,
            TRANSACTION_VERSION, 2, GROUP_VERSION, 1, STREAMS_VERSION, 1, SHARE_VERSION, 2);

    /** All supported features. */
    public static final List<SupportedFeature> ALL = List.of(feature(METADATA_VERSION, 1, 4),
            feature(TRANSACTION_VERSION, 0, 2), feature(GROUP_VERSION, 0, 1), feature(STREAMS_VERSION, 0, 1),
            feature(SHARE_VERSION, 0, 2));

    /**
     * Says that a controller supports {@link ReplicaDirectories#DAMAGED}. An older one takes that for a log directory
     * that has failed, and would remove the replica from the ISR. The cluster has no level of this feature: it is in
     * use as soon as all voters have it.
     */
    public static final String DAMAGED_REPLICAS = "damaged.replicas";

    /** Says that a controller supports {@link ReplicaDirectories#FULL}; otherwise as {@link #DAMAGED_REPLICAS}. */
    public static final String FULL_REPLICAS = "full.replicas";

    /**
     * Says that a node supports the excluded groups of mirrors, and the adjustment that marks a copy as compacted;
     * otherwise as {@link #DAMAGED_REPLICAS}.
     */
    public static final String MIRROR_REVISION = "mirror.revision";

    /**
     * Says that a node supports {@code min.acks} and {@code leader.failover.delay.ms}; otherwise as
     * {@link #DAMAGED_REPLICAS}.
     */
    public static final String WRITE_SETTINGS = "write.settings";

    /** Says that a node supports {@code share.ordering}; otherwise as {@link #DAMAGED_REPLICAS}. */
    public static final String SHARE_ORDERING = "share.ordering";

    /**
     * Says that a node restricts automatic dead-letter topics to those with rights on their sources; otherwise as
     * {@link #DAMAGED_REPLICAS}.
     */
    public static final String DEAD_LETTER_RIGHTS = "dead.letter.rights";

    /** Says that a node supports {@code scheduler.enable}; otherwise as {@link #DAMAGED_REPLICAS}. */
    public static final String SCHEDULER = "scheduler";

    /** The features with which a broker registers. */
    public static final List<SupportedFeature> OF_BROKERS = Stream
            .concat(ALL.stream(),
                    Stream.of(feature(MIRROR_REVISION, 1, 1), feature(WRITE_SETTINGS, 1, 1),
                            feature(DEAD_LETTER_RIGHTS, 1, 1),
                            feature(SHARE_ORDERING, 1, 1), feature(SCHEDULER, 1, 1)))
            .toList();

    /** The features that a controller announces to the other voters. */
    public static final List<SupportedFeature> OF_CONTROLLERS = Stream
            .concat(OF_BROKERS.stream(),
                    Stream.of(feature(DAMAGED_REPLICAS, 1, 1), feature(FULL_REPLICAS, 1, 1)))
            .toList();

    /** The most that a controller supports whose hello names no features. */
    public static final List<SupportedFeature> OF_EARLIER_CONTROLLERS = List
            .of(feature(METADATA_VERSION, 1, 2));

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

    /** Whether all voters in the image support a level of a feature. */
    public static boolean isSupportedByVoters(ClusterImage image, String name, int level) {
        return image.quorum().voters().values().stream()
                .allMatch(voter -> isAmong(voter.getFeaturesList(), name, level));
    }

    /** Whether all voters and all registered brokers support a level of a feature. */
    public static boolean isSupportedByNodes(ClusterImage image, String name, int level) {
        return isSupportedByVoters(image, name, level) && image.brokers().all().stream()
                .allMatch(broker -> isAmong(broker.registration().getFeaturesList(), name, level));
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

    private static SupportedFeature feature(String name, int minLevel, int maxLevel) {
        return SupportedFeature.newBuilder().setName(name).setMinLevel(minLevel).setMaxLevel(maxLevel)
                .build();
    }

    private KnownFeatures() {}
}
