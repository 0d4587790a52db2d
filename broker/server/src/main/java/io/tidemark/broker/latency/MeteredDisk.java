package io.tidemark.broker.latency;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.common.port.ForwardingDiskFile;
import io.tidemark.common.port.IoSupplier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Measures the operations that open or change files. {@link #syncFileSystem} is left out, since it takes long on a
 * healthy disk.
 */
final class MeteredDisk extends ForwardingDisk {
    private final DiskLatency latency;

    MeteredDisk(Disk disk, DiskLatency latency) {
        super(disk);
        this.latency = latency;
    }

    private DiskFile metered(Path file, IoSupplier<DiskFile> open) throws IOException {
        DirectoryMeters meters = latency.metersOf(file);
        return new MeteredFile(meters.of(MeteredOperation.FILE).call(open), meters);
    }

    @Override
    public DiskFile open(Path file, Disk.Mode mode) throws IOException {
        return metered(file, () -> disk.open(file, mode));
    }

    @Override
    public DiskFile openUncached(Path file) throws IOException {
        return metered(file, () -> disk.openUncached(file));
    }

    @Override
    public DiskFile createUncached(Path file) throws IOException {
        return metered(file, () -> disk.createUncached(file));
    }

    @Override
    public @Nullable DiskFile openDirect(Path file) throws IOException {
        DirectoryMeters meters = latency.metersOf(file);
        DiskFile direct = meters.of(MeteredOperation.FILE)
                .<@Nullable DiskFile>call(() -> disk.openDirect(file));
        return direct == null ? null : new MeteredFile(direct, meters);
    }

    @Override
    public void setModifiedMs(Path file, long timeMs) throws IOException {
        latency.metersOf(file).of(MeteredOperation.FILE).run(() -> disk.setModifiedMs(file, timeMs));
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        latency.metersOf(directory).of(MeteredOperation.FILE).run(() -> disk.createDirectories(directory));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        latency.metersOf(from).of(MeteredOperation.FILE).run(() -> disk.rename(from, to));
    }

    @Override
    public void renameIfAbsent(Path from, Path to) throws IOException {
        latency.metersOf(from).of(MeteredOperation.FILE).run(() -> disk.renameIfAbsent(from, to));
    }

    @Override
    public void delete(Path path) throws IOException {
        latency.metersOf(path).of(MeteredOperation.FILE).run(() -> disk.delete(path));
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        latency.metersOf(directory).of(MeteredOperation.FSYNC).run(() -> disk.syncDirectory(directory));
    }

    /**
     * Measures the reads, writes and fsyncs of a file. {@link #writeBack} waits for megabytes by design, and
     * {@link #transferTo} also depends on its target, so neither is measured.
     */
    static final class MeteredFile extends ForwardingDiskFile {
        private final DirectoryMeters meters;

        MeteredFile(DiskFile file, DirectoryMeters meters) {
            super(file);
            this.meters = meters;
        }

        @Override
        public void append(ByteBuffer[] buffers, int from, int count) throws IOException {
            meters.of(MeteredOperation.WRITE).run(() -> file.append(buffers, from, count));
        }

        @Override
        public void append(ByteBuffer buffer) throws IOException {
            meters.of(MeteredOperation.WRITE).run(() -> file.append(buffer));
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            return meters.of(MeteredOperation.READ).call(() -> file.read(target, position));
        }

        @Override
        public void overwrite(ByteBuffer source, long position) throws IOException {
            meters.of(MeteredOperation.WRITE).run(() -> file.overwrite(source, position));
        }

        @Override
        public void overwrite(List<ByteBuffer> sources, long position) throws IOException {
            meters.of(MeteredOperation.WRITE).run(() -> file.overwrite(sources, position));
        }

        @Override
        public void truncate(long size) throws IOException {
            meters.of(MeteredOperation.FILE).run(() -> file.truncate(size));
        }

        @Override
        public void force() throws IOException {
            meters.of(MeteredOperation.FSYNC).run(() -> file.force());
        }
    }
}
