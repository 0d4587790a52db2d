package io.tidemark.broker.backup.point;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Tells the log directories that have taken part in a restore point from copies of them. All methods block. */
public interface DiskOrigin {
    /** Whether the directories, or those of which they are copies, have been recorded. */
    boolean isRecorded();

    /** Says why the directories are copies of the recorded ones. */
    Optional<String> evidenceOfCopy() throws IOException;

    /**
     * Identifies the directories together with the boot of their machine and the mounts of their volumes, which a snapshot
     * of those volumes does not share. Nothing if the system has no such ids.
     */
    Optional<String> mounts();

    /**
     * Returns ids of where the directories are, none of which a copy has: one lasts while their volumes stay mounted, and
     * one while they are on the same disks and machine, if the disks have serial numbers.
     */
    List<String> places();

    /** Records the directories as the original ones. */
    void record();
}
