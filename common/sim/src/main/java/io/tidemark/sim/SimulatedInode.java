package io.tidemark.sim;

/** A file or directory of the simulated disk. */
sealed interface SimulatedInode permits SimulatedFile, SimulatedDirectory {}
