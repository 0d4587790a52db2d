package io.tidemark.controller.decision;

import java.util.Optional;

/** The quota of a client on the partitions that it creates and deletes (KIP-599). */
@FunctionalInterface
public interface PartitionQuota {
    /** Allows everything. */
    PartitionQuota UNLIMITED = _ -> Optional.empty();

    /** Counts partitions that are to be created or deleted; returns why that is refused. */
    Optional<Refusal> charge(int partitions);
}
