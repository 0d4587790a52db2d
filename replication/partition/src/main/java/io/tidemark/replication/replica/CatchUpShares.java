package io.tidemark.replication.replica;

import io.tidemark.common.port.Clock;
import io.tidemark.replication.directory.LogDirectory;
import java.util.HashMap;
import java.util.Map;

/**
 * The {@link DiskShare} that all followers of a shard and log directory have together while no writer waits for them. With one
 * each, a reassignment of many partitions would leave the live ones almost nothing of a slow disk. Owned by the shard.
 */
public final class CatchUpShares {
    private final Clock clock;
    private final Map<LogDirectory, DiskShare> shares = new HashMap<>();

    public CatchUpShares(Clock clock) {
        this.clock = clock;
    }

    DiskShare of(LogDirectory directory) {
        return shares.computeIfAbsent(directory, _ -> new DiskShare(clock, directory::writes));
    }
}
