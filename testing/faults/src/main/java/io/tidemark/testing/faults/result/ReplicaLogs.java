package io.tidemark.testing.faults.result;

import java.nio.file.Path;
import java.util.Map;

/**
 * The replicas of one partition on the disks of stopped nodes.
 *
 * @param partition the name of the partition's directory
 * @param highWatermark the end of what must be equal
 * @param isCompacted whether replicas may lack records that a later one of the same key replaces
 * @param isTiered whether each replica deletes its first segments by itself, even if it is compacted
 * @param directories the partition's directory on each node that has a replica
 */
public record ReplicaLogs(String partition, long highWatermark, boolean isCompacted, boolean isTiered,
        Map<Integer, Path> directories) {
    public ReplicaLogs {
        directories = Map.copyOf(directories);
    }
}
