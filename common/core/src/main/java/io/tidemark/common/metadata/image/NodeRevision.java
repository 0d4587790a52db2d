package io.tidemark.common.metadata.image;

import io.tidemark.common.metadata.record.SupportedFeature;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The one number by which a node says what it supports. During an upgrade, a cluster has nodes of two releases, and some
 * new behaviour is only safe once the older ones are gone. Such code compares {@link ClusterImage#smallestRevision}
 * with the revision that has introduced it. Unlike the level of a feature, that needs no step by the operator, and falls
 * again when a node goes back. So it must not guard anything that the previous release could not read from its disk.
 *
 * <p>The number travels as the level of a feature, in a controller's hello and in a broker's registration.
 */
public final class NodeRevision {
    /** The revision of the previous release. Older nodes are refused. */
    static final int PREVIOUS = 1;
    private static final String PREVIOUS_RELEASE = "1.2.0";

    /** From this revision on, only those who may read its source may read an automatic dead-letter topic. */
    public static final int WITH_DEAD_LETTER_RIGHTS = 2;

    /** From this revision on, the state of share groups has the steps of redrives, chosen pauses and reasons. */
    public static final int WITH_REDRIVE_AND_NOTES = 2;

    /** The revision of this release. */
    static final int CURRENT = 2;

    private static final String FEATURE = "node.revision";

    /** Release 1.2.0 announces no number. It is the only release without one that has this feature. */
    private static final String MARK_OF_PREVIOUS = "write.settings";

    /** Release 1.2.0 uses each of these only while all nodes announce it. */
    private static final List<String> CHECKED_BY_PREVIOUS = List.of(MARK_OF_PREVIOUS, "share.ordering",
            "scheduler", "mirror.revision", "damaged.replicas", "full.replicas");

    private NodeRevision() {}

    /** Returns the features by which this release announces its revision. */
    static Stream<SupportedFeature> announcement() {
        return Stream.concat(Stream.of(KnownFeatures.feature(FEATURE, CURRENT, CURRENT)),
                CHECKED_BY_PREVIOUS.stream().map(name -> KnownFeatures.feature(name, 1, 1)));
    }

    /** Returns the revision of a node with these features; 0 if it is older than the previous release. */
    static int of(List<SupportedFeature> features) {
        for (SupportedFeature feature : features) {
            if (feature.getName().equals(FEATURE))
                return feature.getMaxLevel();
        }
        return KnownFeatures.isAmong(features, MARK_OF_PREVIOUS, 1) ? PREVIOUS : 0;
    }

    /** Returns why this node does not run beside one with these features, as sentences; empty if it does. */
    public static Optional<String> refusal(int nodeId, List<SupportedFeature> features) {
        return of(features) >= PREVIOUS ? Optional.empty()
                : Optional.of(("Node %1$d runs a release older than %2$s. Upgrade all nodes to %2$s first,"
                        + " or stop all nodes and upgrade them together.")
                        .formatted(nodeId, PREVIOUS_RELEASE));
    }
}
