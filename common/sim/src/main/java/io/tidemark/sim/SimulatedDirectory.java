package io.tidemark.sim;

import java.util.HashMap;
import java.util.Map;

/** A directory with its current names, and those that would survive a power failure. */
final class SimulatedDirectory implements SimulatedInode {
    final Map<String, SimulatedInode> names = new HashMap<>();
    final Map<String, SimulatedInode> durableNames = new HashMap<>();
}
