package io.tidemark.common.system;

import io.tidemark.common.port.DirtyLimits;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.FileIdentity;
import io.tidemark.common.port.HardwareIdentity;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Accesses the machine's file systems through {@link FileChannel}. */
public final class OsDisk implements Disk {
    public static final OsDisk INSTANCE = new OsDisk();

    /** Linux only. A container reads the id of its host, whose page cache holds what the container has written. */
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    static final Path PROCFS = Path.of("/proc");
    static final Path SYSFS = Path.of("/sys");

    /**
     * The lock files that this process holds. They are not opened a second time, since closing the second channel would
     * release the lock of the first (POSIX record locks).
     */
    private final Set<Path> held = ConcurrentHashMap.newKeySet();

    private final OwnerOnlyPaths ownerOnly = new OwnerOnlyPaths();
    private final GradualDeletion deletion = GradualDeletion.withThread();

    private OsDisk() {}

    @Override
    public OsDiskFile open(Path file, Mode mode) throws IOException {
        return new OsDiskFile(switch (mode) {
            case READ -> FileChannel.open(file, StandardOpenOption.READ);
            case APPEND -> FileChannel.open(file,
                    Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE),
                    ownerOnly.attributesOfNew(file));
        }, mode);
    }

    @Override
    public DiskFile openUncached(Path file) throws IOException {
        DiskFile direct = DirectDiskFile.open(file, StandardOpenOption.READ);
        return direct == null ? open(file, Mode.READ) : direct;
    }

    @Override
    public DiskFile createUncached(Path file) throws IOException {
        DiskFile direct = DirectDiskFile.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE,
                StandardOpenOption.CREATE);
        return direct == null ? open(file, Mode.APPEND) : direct;
    }

    @Override
    public @Nullable DiskFile openDirect(Path file) throws IOException {
        DirectDiskFile direct = DirectDiskFile.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
        if (direct == null || direct.blockBytes() <= DIRECT_BLOCK_BYTES)
            return direct;
        direct.close();
        return null;
    }

    @Override
    public List<Entry> list(Path directory) throws IOException {
        return list(directory, path -> new Entry(path.getFileName().toString(),
                Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)));
    }

    @Override
    public List<String> names(Path directory) throws IOException {
        return list(directory, path -> path.getFileName().toString());
    }

    private static <T> List<T> list(Path directory, Function<Path, T> view) throws IOException {
        List<T> found = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
            for (Path path : stream) found.add(view.apply(path));
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return found;
    }

    @Override
    public long size(Path file) throws IOException {
        return Files.size(file);
    }

    @Override
    public long modifiedMs(Path file) throws IOException {
        return Files.getLastModifiedTime(file).toMillis();
    }

    @Override
    public void setModifiedMs(Path file, long timeMs) throws IOException {
        Files.setLastModifiedTime(file, FileTime.fromMillis(timeMs));
    }

    @Override
    public FileIdentity identity(Path file) throws IOException {
        BasicFileAttributes times = Files.readAttributes(file, BasicFileAttributes.class);
        // Where the birth time is not recorded, Java returns the time of the last modification in its place.
        boolean hasBirth = !times.creationTime().equals(times.lastModifiedTime());
        boolean hasInode = file.getFileSystem().supportedFileAttributeViews().contains("unix");
        return new FileIdentity(
                Objects.requireNonNull(file.toAbsolutePath().getParent()).toRealPath().toString(),
                hasInode ? (Long) Files.getAttribute(file, "unix:ino") : 0,
                hasBirth ? times.creationTime().toMillis() : 0);
    }

    @Override
    public boolean isNameCached(Path path) {
        return PageCache.isNameCached(path);
    }

    @Override
    public boolean exists(Path path) throws IOException {
        try {
            return path.getFileSystem().provider().readAttributesIfExists(path,
                    BasicFileAttributes.class) != null;
        } catch (FileSystemException perhapsAFileInTheWay) {
            return existsByException(path);
        }
    }

    /** The slow path of {@link #exists}: it costs an exception where the file does not exist. */
    private static boolean existsByException(Path path) throws IOException {
        try {
            Files.readAttributes(path, BasicFileAttributes.class);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        Files.createDirectories(directory);
    }

    @Override
    public void restrictToOwner(Path path) throws IOException {
        ownerOnly.add(path);
    }

    @Override
    public void closeToOthers(Path directory) throws IOException {
        FileModes.closeToOthers(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void renameIfAbsent(Path from, Path to) throws IOException {
        try {
            Files.createLink(to, from);
        } catch (UnsupportedOperationException | FileSystemException existsOrHasNoLinks) {
            Disk.super.renameIfAbsent(from, to);
            return;
        }
        delete(from);
    }

    @Override
    public void delete(Path path) throws IOException {
        deletion.delete(path);
    }

    /** Returns the bytes of deleted files that are still being freed. */
    public long freeingBytes() {
        return deletion.backlogBytes();
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public boolean syncFileSystem(Path path) throws IOException {
        return FileSystemSync.sync(path);
    }

    @Override
    public long usableBytes(Path path) throws IOException {
        return Files.getFileStore(path).getUsableSpace();
    }

    @Override
    public long totalBytes(Path path) throws IOException {
        return Files.getFileStore(path).getTotalSpace();
    }

    @Override
    public DirtyLimits dirtyLimits(Path path) {
        if (!PageCache.IS_LINUX)
            return DirtyLimits.UNKNOWN;
        try {
            return new LinuxDirtyLimits(PROCFS, SYSFS, PageCache.pageBytes()).read(path,
                    ProcessFiles.memoryBytesOfJvm());
        } catch (IOException unreadable) {
            return DirtyLimits.UNKNOWN;
        }
    }

    @Override
    public String mountId(Path path) {
        try {
            return MountIds.of(SYSFS, Files.getFileStore(path).type(), path);
        } catch (IOException noSysfs) {
            return "";
        }
    }

    @Override
    public String volumeId(Path path) {
        try {
            String machine = bootId();
            return machine.isEmpty() ? "" : machine + "/" + Files.getAttribute(path, "unix:dev");
        } catch (IOException unknown) {
            return "";
        }
    }

    @Override
    public HardwareIdentity hardware(Path path) {
        try {
            return new LinuxHardware(SYSFS, System.getenv())
                    .of(MountIds.deviceNumber((long) Files.getAttribute(path, "unix:dev")));
        } catch (IOException unknown) {
            return HardwareIdentity.UNKNOWN;
        }
    }

    @Override
    public String bootId() {
        try {
            return Files.readString(BOOT_ID).strip();
        } catch (IOException elsewhere) {
            return "";
        }
    }

    @Override
    public @Nullable Lock tryLock(Path lockFile) throws IOException {
        Path directory = Objects.requireNonNull(lockFile.toAbsolutePath().getParent()).toRealPath();
        Path name = directory.resolve(lockFile.getFileName());
        if (!held.add(name))
            return null;
        HeldLock lock = null;
        try {
            lock = lockFor(name);
        } finally {
            if (lock == null)
                held.remove(name);
        }
        return lock;
    }

    private @Nullable HeldLock lockFor(Path name) throws IOException {
        FileChannel channel = FileChannel.open(name, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
        HeldLock lock = null;
        try {
            if (channel.tryLock() != null)
                lock = new HeldLock(name, channel);
        } finally {
            if (lock == null)
                channel.close();
        }
        return lock;
    }

    private final class HeldLock implements Lock {
        private final Path name;
        private final FileChannel channel;

        HeldLock(Path name, FileChannel channel) {
            this.name = name;
            this.channel = channel;
        }

        @Override
        public void close() throws IOException {
            if (channel.isOpen()) {
                channel.close();
                held.remove(name);
            }
        }
    }
}
