package io.tidemark.replication.partition;

import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the batches that were appended during a turn of the shard's loop: each partition writes all of its batches
 * at once. The write is a task that is scheduled with the first append, so it runs after all requests that the loop
 * had already read from its connections. It holds each partition of the shard at most once. Owned by the shard.
 *
 * <p>A loaded shard does not delay the task to gather more batches: with 0.6 ms the nodes used as much CPU time and wrote
 * a sixth less, with 1.5 ms half as much.
 */
final class TurnWrites {
    private final Shard shard;
    private final Runnable end = this::end;
    private List<Partition> written = new ArrayList<>();
    private List<Partition> spare = new ArrayList<>();

    TurnWrites(Shard shard) {
        this.shard = shard;
    }

    /** Schedules a call of {@link Partition#endTurn}. A partition calls this once per turn. */
    void add(Partition partition) {
        if (written.isEmpty())
            shard.execute(end);
        written.add(partition);
    }

    private void end() {
        List<Partition> ending = written;
        written = spare;
        for (int i = 0; i < ending.size(); i++) ending.get(i).endTurn();
        ending.clear();
        spare = ending;
    }
}
