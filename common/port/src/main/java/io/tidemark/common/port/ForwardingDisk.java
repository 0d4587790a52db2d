package io.tidemark.common.port;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A disk that adds to another one. It passes on every call that a subclass does not override. */
public abstract class ForwardingDisk implements Disk {
    protected final Disk disk;

    protected ForwardingDisk(Disk disk) {
        this.disk = disk;
    }

    @Override
    public DiskFile open(Path file, Mode mode) throws IOException {
        return disk.open(file, mode);
    }

    @Override
    public DiskFile openUncached(Path file) throws IOException {
        return disk.openUncached(file);
    }

    @Override
    public DiskFile createUncached(Path file) throws IOException {
        return disk.createUncached(file);
    }

    @Override
    public @Nullable DiskFile openDirect(Path file) throws IOException {
        return disk.openDirect(file);
    }

    @Override
    public void blockShard(IoAction work) throws IOException {
        disk.blockShard(work);
    }

    @Override
    public List<Entry> list(Path directory) throws IOException {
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
        disk.setModifiedMs(file, timeMs);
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
        disk.createDirectories(directory);
    }

    @Override
    public void closeToOthers(Path directory) throws IOException {
        disk.closeToOthers(directory);
    }

    @Override
    public void restrictToOwner(Path path) throws IOException {
        disk.restrictToOwner(path);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        disk.rename(from, to);
    }

    @Override
    public void renameIfAbsent(Path from, Path to) throws IOException {
        disk.renameIfAbsent(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        disk.delete(path);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        disk.syncDirectory(directory);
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
    public DirtyLimits dirtyLimits(Path path) {
        return disk.dirtyLimits(path);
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
    public String volumeId(Path path) {
        return disk.volumeId(path);
    }

    @Override
    public HardwareIdentity hardware(Path path) {
        return disk.hardware(path);
    }

    @Override
    public @Nullable Lock tryLock(Path lockFile) throws IOException {
        return disk.tryLock(lockFile);
    }
}
