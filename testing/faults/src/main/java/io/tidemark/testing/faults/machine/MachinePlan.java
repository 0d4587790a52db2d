package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.LoopImages.VolumeType;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The machines that a run wants.
 *
 * @param volumeType the file system of each node's volume; null for the platform's, and only if a fault needs volumes
 * @param shards the number of shards of each node
 * @param settings lines of a properties file for each node, beside what a cluster needs
 * @param hasObjectStore whether topics can be tiered
 * @param isCombined whether the cluster is secured, and has a {@link PeerCluster}
 */
public record MachinePlan(Platform platform, @Nullable VolumeType volumeType, NodeSoftware software,
        ClusterLayout layout,
        List<Integer> shards, String settings,
        Set<Equipment> equipment, boolean hasObjectStore, boolean isCombined) {
    public MachinePlan {
        shards = List.copyOf(shards);
        // The profile's limits are those of the nodes' own volumes.
        equipment = Stream
                .concat(equipment.stream(),
                        platform == Platform.CLOUD || volumeType != null ? Stream.of(Equipment.DISKS)
                                : Stream.empty())
                .collect(Collectors.toUnmodifiableSet());
    }

    public int nodes() {
        return layout.nodes();
    }
}
