package io.tidemark.broker.sim.failover;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.common.port.ForwardingDiskFile;
import io.tidemark.sim.SimulatedScheduler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A disk whose log directories can hang as a frozen file system does: each change blocks its thread, and reads go on. */
final class HangingDisk extends ForwardingDisk {
    /** One log directory. */
    final class Volume {
        private CompletableFuture<Void> resumed = CompletableFuture.completedFuture(null);

        void hang() {
            if (resumed.isDone())
                resumed = new CompletableFuture<>();
        }

        void resume() {
            resumed.complete(null);
        }

        private void beforeChange() {
            scheduler.await(resumed);
        }
    }

    private static final class HangingFile extends ForwardingDiskFile {
        private final Volume volume;

        HangingFile(DiskFile file, Volume volume) {
            super(file);
            this.volume = volume;
        }

        @Override
        public void append(ByteBuffer[] buffers, int from, int count) throws IOException {
            volume.beforeChange();
            super.append(buffers, from, count);
        }

        @Override
        public void append(ByteBuffer buffer) throws IOException {
            volume.beforeChange();
            super.append(buffer);
        }

        @Override
        public void overwrite(ByteBuffer source, long position) throws IOException {
            volume.beforeChange();
            super.overwrite(source, position);
        }

        @Override
        public void truncate(long size) throws IOException {
            volume.beforeChange();
            super.truncate(size);
        }

        @Override
        public void force() throws IOException {
            volume.beforeChange();
            super.force();
        }
    }

    private final Map<Path, Volume> volumes = new LinkedHashMap<>();
    private final SimulatedScheduler scheduler;

    HangingDisk(Disk disk, List<Path> directories, SimulatedScheduler scheduler) {
        super(disk);
        this.scheduler = scheduler;
        directories.forEach(each -> volumes.put(each, new Volume()));
    }

    List<Volume> volumes() {
        return List.copyOf(volumes.values());
    }

    /** Returns the log directory that contains a path. */
    Volume volumeOf(Path path) {
        return Objects.requireNonNull(volumes.get(path.getRoot().resolve(path.getName(0))));
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        if (mode != Mode.READ)
            volumeOf(path).beforeChange();
        return new HangingFile(disk.open(path, mode), volumeOf(path));
    }

    @Override
    public @Nullable DiskFile openDirect(Path file) {
        return null;
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        volumeOf(to).beforeChange();
        super.rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        volumeOf(path).beforeChange();
        super.delete(path);
    }
}
