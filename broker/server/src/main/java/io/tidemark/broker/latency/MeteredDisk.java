package io.tidemark.broker.latency;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.FileIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Measures the operations that open or change files. {@link #syncFileSystem} is left out, since it takes long on a
 * healthy disk.
 */
record MeteredDisk(Disk disk, DiskLatency latency) implements Disk {
    private DiskFile metered(Path file, OperationMeter.Call<DiskFile> open) throws IOException {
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
    public List<Disk.Entry> list(Path directory) throws IOException {
        return disk.list(directory);
    }

    @Override
    public List<String> names(Path directory) throws IOException {
        return disk.names(directory);
    }

    @Override
    public long size(Path file) throws IOException {
        return disk.size(file);
    }

    @Override
    public long modifiedMs(Path file) throws IOException {
        return disk.modifiedMs(file);
    }

    @Override
    public void setModifiedMs(Path file, long timeMs) throws IOException {
        latency.metersOf(file).of(MeteredOperation.FILE).run(() -> disk.setModifiedMs(file, timeMs));
    }

    @Override
    public FileIdentity identity(Path file) throws IOException {
        return disk.identity(file);
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return disk.exists(path);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        latency.metersOf(directory).of(MeteredOperation.FILE).run(() -> disk.createDirectories(directory));
    }

    @Override
    public void restrictToOwner(Path path) throws IOException {
        disk.restrictToOwner(path);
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

    @Override
    public boolean syncFileSystem(Path path) throws IOException {
        return disk.syncFileSystem(path);
    }

    @Override
    public long usableBytes(Path path) throws IOException {
        return disk.usableBytes(path);
    }

    @Override
    public long totalBytes(Path path) throws IOException {
        return disk.totalBytes(path);
    }

    @Override
    public boolean isNameCached(Path path) {
        return disk.isNameCached(path);
    }

    @Override
    public String bootId() {
        return disk.bootId();
    }

    @Override
    public String mountId(Path path) {
        return disk.mountId(path);
    }

    @Override
    public @Nullable Lock tryLock(Path lockFile) throws IOException {
        return disk.tryLock(lockFile);
    }
}
