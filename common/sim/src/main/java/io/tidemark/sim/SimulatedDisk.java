package io.tidemark.sim;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.FileIdentity;
import io.tidemark.common.port.ForwardingDiskFile;
import io.tidemark.common.port.HardwareIdentity;
import io.tidemark.common.port.Randomness;
import io.tidemark.sim.SimulatedNamespace.Binding;
import io.tidemark.sim.SimulatedNamespace.Name;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A disk in memory that loses data as far as the contract allows; the package documentation describes its guarantees.
 * The same seed and the same calls give the same disk. Relative paths are resolved against the root, which is empty at
 * first. Safe on any thread, one operation at a time.
 */
public final class SimulatedDisk implements Disk {
    /** The page size of most file systems. */
    public static final int PAGE_BYTES = 4096;

    /** The unit that most drives write atomically. */
    public static final int SECTOR_BYTES = 512;

    /** The effect of an operation. */
    interface Effect {
        void happen() throws IOException;
    }

    private final int pageBytes;
    private final SeededRandomness randomness;
    private final DiskFaults faults;
    private final SimulatedPageCache pageCache;
    private final SimulatedNamespace names = new SimulatedNamespace();
    private final Map<SimulatedFile, Lock> locks = new HashMap<>();
    private final Map<SimulatedFile, Long> inodes = new HashMap<>();
    private Clock clock = new SimulatedClock();
    private boolean crashed;
    private int incarnation;
    private int boots;
    private int mounts;
    private HardwareIdentity hardware = HardwareIdentity.UNKNOWN;
    private boolean hasMountId = true;

    public SimulatedDisk(long seed) {
        this(seed, PAGE_BYTES);
    }

    /** A disk that loses or keeps unforced bytes by pages of {@code pageBytes}. */
    public SimulatedDisk(long seed, int pageBytes) {
        this.pageBytes = pageBytes;
        this.pageCache = new SimulatedPageCache(pageBytes, names);
        this.randomness = new SeededRandomness(seed).fork("disk");
        this.faults = new DiskFaults(randomness.fork("faults"));
    }

    /** Sets the clock for the files' modification times, which are constant without one. */
    public synchronized SimulatedDisk withClock(Clock clock) {
        this.clock = clock;
        return this;
    }

    long nowMs() {
        return clock.wallMs();
    }

    public SimulatedPageCache pageCache() {
        return pageCache;
    }

    @Override
    public synchronized boolean isNameCached(Path path) {
        return pageCache.isNameCached(path);
    }

    /** The faults to inject. */
    public DiskFaults faults() {
        return faults;
    }

    /** The number of operations so far that changed something, which is the number of possible crash points. */
    public long operationCount() {
        return faults.operations();
    }

    /** Simulates a crash of the process: no data is lost, and open files and locks are closed. */
    public synchronized void processCrash() {
        crashed = true;
        incarnation++;
        locks.clear();
    }

    /** Simulates a power failure: unsynced data is lost wholly, partly, or not at all, as drawn from {@code chance}. */
    public synchronized void powerFailure(Randomness chance) {
        names.losePower(chance);
        boots++;
        processCrash();
    }

    /** As {@link #powerFailure}, but only the volume fails: the machine keeps running, and mounts it again. */
    public synchronized void volumeFailure(Randomness chance) {
        names.losePower(chance);
        mounts++;
        processCrash();
    }

    /** Returns a snapshot of the volume: a disk with what is durable now, in a later boot of the machine. */
    public synchronized SimulatedDisk snapshot(long seed) {
        SimulatedDisk copy = new SimulatedDisk(seed, pageBytes).withClock(clock);
        copy.names.copyDurable(names);
        copy.boots = boots + 1;
        return copy;
    }

    /** Whether the disk has crashed; each operation fails until {@link #restart}. */
    public synchronized boolean isCrashed() {
        return crashed;
    }

    /**
     * Makes the surviving data accessible to the next process. Files that were opened before the crash remain unusable.
     */
    public synchronized void restart() {
        crashed = false;
        faults.disarmCrash();
    }

    @Override
    public synchronized String bootId() {
        return "boot-" + boots;
    }

    @Override
    public synchronized String mountId(Path path) {
        return hasMountId ? Integer.toString(mounts) : "";
    }

    @Override
    public synchronized HardwareIdentity hardware(Path path) {
        return hardware;
    }

    /** Puts this file system on other hardware, as restoring a snapshot or attaching its volume elsewhere does. */
    public synchronized void moveTo(HardwareIdentity other) {
        hardware = other;
    }

    /** Makes this a file system whose mounts cannot be told apart. */
    public synchronized void hideMountId() {
        hasMountId = false;
    }

    /** Makes all current data durable. Not counted as an operation. */
    public synchronized void syncEverything() {
        names.syncAll();
        names.allFiles().forEach(SimulatedFile::force);
    }

    /** Flips one bit of a file, in its current and in its durable content. */
    public synchronized void flipBit(Path file, long bitIndex) throws IOException {
        file(file).flipBit(bitIndex);
    }

    /** Truncates a file durably, like another program. Not counted as an operation. */
    public synchronized void truncateExternally(Path file, long size) throws IOException {
        SimulatedFile cut = file(file);
        cut.truncate(size);
        cut.force();
    }

    @Override
    public synchronized SimulatedDiskFile open(Path file, Mode mode) throws IOException {
        pageCache.lookUp(file);
        checkFault(DiskOperation.OPEN, file);
        if (mode == Mode.APPEND && names.find(file) == null)
            create(file);
        return new SimulatedDiskFile(this, file(file), file, mode, incarnation);
    }

    /** Its writes need whole blocks, and leave no page in the cache. */
    @Override
    public DiskFile openDirect(Path file) throws IOException {
        return new ForwardingDiskFile(open(file, Mode.APPEND)) {
            @Override
            public void overwrite(ByteBuffer source, long position) throws IOException {
                overwrite(List.of(source), position);
            }

            @Override
            public void overwrite(List<ByteBuffer> sources, long position) throws IOException {
                ByteBuffer all = ByteBuffer.allocate(sources.stream().mapToInt(ByteBuffer::remaining).sum());
                sources.forEach(all::put);
                if (position % DIRECT_BLOCK_BYTES != 0 || all.capacity() % DIRECT_BLOCK_BYTES != 0)
                    throw new IllegalArgumentException(all.capacity() + " bytes at " + position);
                file.overwrite(all.flip(), position);
                file.evict(position, all.capacity());
            }
        };
    }

    private void create(Path file) throws IOException {
        Name name = names.name(file);
        perform(DiskOperation.CREATE, file,
                () -> names.change(new Binding(name, new SimulatedFile(pageBytes, nowMs()))));
    }

    @Override
    public synchronized List<Entry> list(Path directory) throws IOException {
        checkFault(DiskOperation.LIST, directory);
        List<Entry> entries = new ArrayList<>();
        names.directory(directory).names
                .forEach((name, inode) -> entries.add(new Entry(name, inode instanceof SimulatedDirectory)));
        return entries;
    }

    @Override
    public synchronized long size(Path file) throws IOException {
        pageCache.lookUp(file);
        checkFault(DiskOperation.LIST, file);
        return file(file).size();
    }

    @Override
    public synchronized long modifiedMs(Path file) throws IOException {
        pageCache.lookUp(file);
        checkFault(DiskOperation.LIST, file);
        return file(file).modifiedMs();
    }

    @Override
    public synchronized void setModifiedMs(Path file, long timeMs) throws IOException {
        checkFault(DiskOperation.LIST, file);
        file(file).setModifiedMs(timeMs);
    }

    @Override
    public synchronized FileIdentity identity(Path file) throws IOException {
        checkFault(DiskOperation.LIST, file);
        return new FileIdentity(String.valueOf(SimulatedNamespace.absolute(file).getParent()),
                inodes.computeIfAbsent(file(file), _ -> inodes.size() + 1L), 0);
    }

    @Override
    public synchronized boolean exists(Path path) throws IOException {
        pageCache.lookUp(path);
        checkFault(DiskOperation.LIST, path);
        try {
            return names.find(path) != null;
        } catch (NotDirectoryException aFileInTheWay) {
            return false;
        }
    }

    @Override
    public synchronized void createDirectories(Path directory) throws IOException {
        requireAlive();
        Path path = Path.of("/");
        for (Path part : SimulatedNamespace.absolute(directory)) {
            path = path.resolve(part);
            Name name = names.name(path);
            if (name.inode() instanceof SimulatedFile)
                throw new FileAlreadyExistsException(path.toString());
            if (name.inode() == null) {
                perform(DiskOperation.CREATE_DIRECTORY, path,
                        () -> names.change(new Binding(name, new SimulatedDirectory())));
            }
        }
    }

    @Override
    public synchronized void rename(Path from, Path to) throws IOException {
        requireAlive();
        Name source = names.name(from);
        Name target = names.name(to);
        SimulatedInode moved = names.get(from);
        SimulatedInode replaced = target.inode();
        if (replaced == moved)
            return;
        if (SimulatedNamespace.absolute(to).startsWith(SimulatedNamespace.absolute(from)))
            throw new FileSystemException(from.toString(), to.toString(), "Invalid argument");
        requireReplaceable(moved, replaced, to);
        perform(DiskOperation.RENAME, from,
                () -> names.change(new Binding(source, null), new Binding(target, moved)));
    }

    private static void requireReplaceable(SimulatedInode moved, @Nullable SimulatedInode replaced, Path to)
            throws IOException {
        if (replaced == null)
            return;
        if (replaced instanceof SimulatedDirectory directory && !directory.names.isEmpty())
            throw new DirectoryNotEmptyException(to.toString());
        if (replaced instanceof SimulatedDirectory != moved instanceof SimulatedDirectory)
            throw new FileSystemException(to.toString(), null, "Is or is not a directory");
    }

    @Override
    public synchronized void delete(Path path) throws IOException {
        requireAlive();
        SimulatedInode inode = names.find(path);
        if (inode == null)
            return;
        if (inode instanceof SimulatedDirectory directory && !directory.names.isEmpty())
            throw new DirectoryNotEmptyException(path.toString());
        Name name = names.name(path);
        perform(DiskOperation.DELETE, path, () -> names.change(new Binding(name, null)));
    }

    @Override
    public synchronized void syncDirectory(Path directory) throws IOException {
        requireAlive();
        SimulatedDirectory synced = names.directory(directory);
        perform(DiskOperation.SYNC_DIRECTORY, directory, () -> names.sync(synced));
    }

    @Override
    public synchronized boolean syncFileSystem(Path path) throws IOException {
        names.get(path);
        perform(DiskOperation.SYNC_FILE_SYSTEM, path, names::forceAll);
        return true;
    }

    @Override
    public synchronized long usableBytes(Path path) throws IOException {
        checkFault(DiskOperation.LIST, path);
        names.get(path);
        return freeBytes(path);
    }

    @Override
    public synchronized long totalBytes(Path path) throws IOException {
        checkFault(DiskOperation.LIST, path);
        names.get(path);
        return faults.capacity(faults.limitedDirectory(path));
    }

    @Override
    public synchronized @Nullable Lock tryLock(Path lockFile) throws IOException {
        checkFault(DiskOperation.OPEN, lockFile);
        if (names.find(lockFile) == null)
            create(lockFile);
        SimulatedFile file = file(lockFile);
        if (locks.containsKey(file))
            return null;
        Lock lock = new Lock() {
            @Override
            public void close() {
                unlock(file, this);
            }
        };
        locks.put(file, lock);
        return lock;
    }

    private synchronized void unlock(SimulatedFile file, Lock lock) {
        locks.remove(file, lock);
    }

    private SimulatedFile file(Path path) throws IOException {
        return switch (names.get(path)) {
            case SimulatedFile file -> file;
            case SimulatedDirectory directory ->
                throw new FileSystemException(path.toString(), null, "Is a directory");
        };
    }

    /** The free bytes on the file system that contains a path. */
    long freeBytes(Path path) throws IOException {
        Path limited = faults.limitedDirectory(path);
        long capacity = faults.capacity(limited);
        if (capacity == Long.MAX_VALUE)
            return capacity;
        long used = names.filesUnder(limited).stream().mapToLong(SimulatedFile::size).sum();
        return Math.max(0, capacity - used);
    }

    /** Starts an operation that changes nothing; throws if it is to fail. */
    void checkFault(DiskOperation operation, Path path) throws IOException {
        requireAlive();
        if (faults.judge(operation, path) == DiskFaults.Verdict.FAIL)
            throw inputOutputError(operation, path);
    }

    private void perform(DiskOperation operation, Path path, Effect effect) throws IOException {
        perform(operation, path, effect, () -> {});
    }

    /** Performs an atomic operation; runs {@code failure} if it is to fail. */
    void perform(DiskOperation operation, Path path, Effect effect, Runnable failure) throws IOException {
        requireAlive();
        DiskFaults.Verdict verdict = faults.judge(operation, path);
        switch (verdict) {
            case PASS -> effect.happen();
            case FAIL -> {
                failure.run();
                throw inputOutputError(operation, path);
            }
            case CRASH_PROCESS, CRASH_POWER -> {
                if (randomness.oneIn(2))
                    effect.happen();
                throw crash(verdict, operation, path);
            }
        }
    }

    DiskFaults.Verdict judge(DiskOperation operation, Path path) throws IOException {
        requireAlive();
        return faults.judge(operation, path);
    }

    /** Draws how many bytes of a failed or interrupted write take effect, from none to all. */
    long partialLength(long bytes) {
        return randomness.nextLong(bytes + 1);
    }

    SimulatedCrash crash(DiskFaults.Verdict verdict, DiskOperation operation, Path path) {
        if (verdict == DiskFaults.Verdict.CRASH_POWER)
            powerFailure(randomness);
        else
            processCrash();
        return new SimulatedCrash(verdict + " in operation " + faults.operations() + ", " + operation + " of "
                + path);
    }

    static IOException inputOutputError(DiskOperation operation, Path path) {
        return new FileSystemException(path.toString(), null, "Input/output error (" + operation + ")");
    }

    void requireIncarnation(int incarnationOfFile) throws IOException {
        requireAlive();
        if (incarnation != incarnationOfFile)
            throw new IOException("the file was opened before a crash");
    }

    private void requireAlive() throws IOException {
        if (crashed)
            throw new IOException("the process or the machine has crashed");
    }
}
