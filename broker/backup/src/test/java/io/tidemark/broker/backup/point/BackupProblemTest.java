package io.tidemark.broker.backup.point;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.backup.point.PointSchedule.BackupProblem;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.FeatureLevelChanged;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PointIdentity;
import org.junit.jupiter.api.Test;

class BackupProblemTest {
    private static final String TEXT = "Failed to make a restore point.";

    @Test
    void aProblemLastsUntilAnyBrokerCompletesAPoint() {
        ClusterImage image = ClusterImage.EMPTY.replay(level(KnownFeatures.WITH_BACKUPS))
                .replay(newestPoint(1));
        BackupProblem problem = BackupProblem.of(TEXT, image);

        assertThat(problem.textAt(image.replay(newestPoint(1)))).isEqualTo(TEXT);
        assertThat(problem.textAt(image.replay(newestPoint(2)))).isEmpty();
    }

    @Test
    void aRaisedLevelEndsAProblem() {
        ClusterImage image = ClusterImage.EMPTY.replay(level(KnownFeatures.WITH_BACKUPS - 1));

        assertThat(BackupProblem.of(TEXT, image).textAt(image.replay(level(KnownFeatures.WITH_BACKUPS))))
                .isEmpty();
    }

    private static MetadataRecord level(int level) {
        return MetadataRecord.newBuilder().setFeatureLevelChanged(
                FeatureLevelChanged.newBuilder().setName(KnownFeatures.METADATA_VERSION).setLevel(level))
                .build();
    }

    private static MetadataRecord newestPoint(long number) {
        return MetadataRecord.newBuilder()
                .setBackupChanged(
                        BackupChanged.newBuilder().setNewest(PointIdentity.newBuilder().setNumber(number)))
                .build();
    }
}
