package io.tidemark.common.metadata.image;

import org.apache.kafka.common.Uuid;

/** How suitable a replica that is in sync is as the leader, the most suitable first: by its broker's last report. */
public enum ReplicaFitness {
    /** It can do everything that a leader has to. */
    FIT,
    /** Its disk was full, and has little more room than necessary now ({@link ReplicaDirectories#REFILLING}). */
    LITTLE_ROOM,
    /** It has damaged batches, or no room for new records. */
    IMPAIRED;

    static ReplicaFitness of(Uuid directory) {
        if (directory.equals(ReplicaDirectories.DAMAGED) || directory.equals(ReplicaDirectories.FULL))
            return IMPAIRED;
        return directory.equals(ReplicaDirectories.REFILLING) ? LITTLE_ROOM : FIT;
    }
}
