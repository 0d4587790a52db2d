package io.tidemark.broker.sim.failover;

import io.tidemark.broker.node.SimulatedSession;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.common.port.ForwardingDiskFile;
import io.tidemark.common.port.write.DirectoryWrites;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The disk of one process, whose log directories can hang. A simulated task cannot block, so a write takes effect, and its
 * shard is held up afterwards: with queued writes the directory is blocked for it, and otherwise the shard stops.
 */
final class HangingDisk extends ForwardingDisk {
    /** One log directory. */
    final class Volume implements DirectoryWrites {
        /** The shards that have written since it hangs, each with the tasks that wait for it. */
        private final Map<SimulatedShard, List<Runnable>> blocked = new LinkedHashMap<>();
        private boolean hangs;
        private long blockedSinceMs;

        void hang() {
            hangs = true;
        }

        void resume() {
            hangs = false;
            blocked.forEach((shard, tasks) -> {
                shard.resume();
                tasks.forEach(shard::execute);
            });
            blocked.clear();
            probes.runIfPossible();
        }

        private void onWrite() {
            SimulatedShard shard = runningShard();
            if (!hangs || shard == null)
                return;
            if (blocked.isEmpty())
                blockedSinceMs = clock.monotonicMs();
            blocked.putIfAbsent(shard, new ArrayList<>());
            if (!isQueued)
                shard.pause();
        }

        @Override
        public boolean isQueued() {
            return isQueued && runningShard() != null;
        }

        @Override
        public boolean isBlocked() {
            return isQueued && blocked.containsKey(runningShard());
        }

        @Override
        public void whenUnblocked(Runnable task) {
            Objects.requireNonNull(blocked.get(runningShard())).add(task);
        }

        @Override
        public long stalledMs() {
            return isQueued && !blocked.isEmpty() ? clock.monotonicMs() - blockedSinceMs : 0;
        }
    }

    /** Runs a probe once no directory hangs. Its clock shows the time of the submission until it has opened a file. */
    private final class ProbeThread implements Executor, Clock {
        private final SimulatedShard shard;
        private @Nullable Runnable waiting;
        private long submittedNanos;
        private boolean isBeforeOpen;

        ProbeThread(SimulatedShard shard) {
            this.shard = shard;
        }

        @Override
        public void execute(Runnable probe) {
            waiting = probe;
            submittedNanos = clock.monotonicNanos();
            runIfPossible();
        }

        void runIfPossible() {
            Runnable probe = waiting;
            if (probe == null || volumes.values().stream().anyMatch(each -> each.hangs))
                return;
            waiting = null;
            shard.schedule(1, () -> {
                isBeforeOpen = true;
                probe.run();
                isBeforeOpen = false;
            });
        }

        @Override
        public long wallMs() {
            return clock.wallMs();
        }

        @Override
        public long monotonicNanos() {
            return isBeforeOpen ? submittedNanos : clock.monotonicNanos();
        }
    }

    private final Map<Path, Volume> volumes = new LinkedHashMap<>();
    private final List<SimulatedShard> shards;
    private final Clock clock;
    private final boolean isQueued;
    private final ProbeThread probes;

    HangingDisk(Disk disk, List<Path> directories, SimulatedProcess process, List<SimulatedShard> shards,
            Clock clock, boolean isQueued) {
        super(disk);
        this.shards = shards;
        this.clock = clock;
        this.isQueued = isQueued;
        probes = new ProbeThread(process.shard(process + " probes"));
        directories.forEach(each -> volumes.put(each, new Volume()));
    }

    List<Volume> volumes() {
        return List.copyOf(volumes.values());
    }

    /** Returns the log directory that contains a path. */
    Volume volumeOf(Path path) {
        return Objects.requireNonNull(volumes.get(path.getRoot().resolve(path.getName(0))));
    }

    SimulatedSession.ProbePorts probePorts() {
        return new SimulatedSession.ProbePorts(this, probes, probes);
    }

    private @Nullable SimulatedShard runningShard() {
        return shards.stream().filter(SimulatedShard::inShard).findAny().orElse(null);
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        probes.isBeforeOpen = false;
        Volume volume = volumeOf(path);
        return new ForwardingDiskFile(disk.open(path, mode)) {
            @Override
            public void append(ByteBuffer[] buffers, int from, int count) throws IOException {
                super.append(buffers, from, count);
                volume.onWrite();
            }

            @Override
            public void append(ByteBuffer buffer) throws IOException {
                super.append(buffer);
                volume.onWrite();
            }
        };
    }
}
