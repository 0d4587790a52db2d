package io.tidemark.replication.journal;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.IoAction;
import io.tidemark.common.port.Shard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Tells the calls of shards from those of threads that may block. Safe on any thread. */
final class ShardCalls {
    private final List<? extends Shard> shards;
    /** For each shard, how many calls of {@link #block} it is in. Each is used by its shard alone. */
    private final int[] blocking;

    ShardCalls(List<? extends Shard> shards) {
        this.shards = List.copyOf(shards);
        blocking = new int[shards.size()];
    }

    private int caller() {
        for (int i = 0; i < shards.size(); i++) {
            if (shards.get(i).inShard())
                return i;
        }
        return -1;
    }

    boolean isOnShard() {
        return caller() >= 0;
    }

    boolean mayBlock() {
        int shard = caller();
        return shard < 0 || blocking[shard] > 0;
    }

    /** Without assertions the shard waits, which is better for a running cluster than a halt. */
    void requireMayBlock(Path path) {
        assert mayBlock() : "a shard would wait for the disk to change " + path;
    }

    /** As {@link Disk#blockShard}. */
    void block(IoAction work) throws IOException {
        int shard = caller();
        if (shard >= 0)
            blocking[shard]++;
        try {
            work.run();
        } finally {
            if (shard >= 0)
                blocking[shard]--;
        }
    }
}
