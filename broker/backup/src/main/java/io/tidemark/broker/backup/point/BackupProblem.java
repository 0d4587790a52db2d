package io.tidemark.broker.backup.point;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.PointIdentity;

/**
 * Why a point or an expiry has failed, with the state of the cluster at that time. The broker may make no further
 * attempt for a long time, so a later point of another coordinator ends the problem too, and so does a raised level.
 */
record BackupProblem(String text, PointIdentity newestPoint, int metadataVersion) {
    static final BackupProblem NONE = of("", ClusterImage.EMPTY);

    static BackupProblem of(String text, ClusterImage image) {
        return new BackupProblem(text, image.backup().getNewest(),
                image.features().level(KnownFeatures.METADATA_VERSION));
    }

    /** Returns the text, or an empty one if the problem is out of date. */
    String textAt(ClusterImage image) {
        return equals(of(text, image)) ? text : "";
    }
}
