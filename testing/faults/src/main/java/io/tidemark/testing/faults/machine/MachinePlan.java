package io.tidemark.testing.faults.machine;

import java.util.Set;

/**
 * The machines that a run wants.
 *
 * @param settings lines of a properties file for each node, beside what a cluster needs
 * @param hasObjectStore whether topics can be tiered
 */
public record MachinePlan(Platform platform, NodeSoftware software, int nodes, String settings,
        Set<Equipment> equipment, boolean hasObjectStore) {
    public MachinePlan {
        equipment = Set.copyOf(equipment);
    }
}
