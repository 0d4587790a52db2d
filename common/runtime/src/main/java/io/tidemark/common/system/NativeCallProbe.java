package io.tidemark.common.system;

import static io.tidemark.common.system.PageCache.NO_DESCRIPTOR;
import static io.tidemark.common.system.PageCache.UNSUPPORTED;

import io.netty.channel.epoll.Epoll;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tries the calls of Linux that a node can run without, and reports those that a sandbox refuses or a file system ignores.
 * Nothing depends on the result, since each caller has its own fallback. Blocks; for one thread.
 */
public final class NativeCallProbe {
    private static final String FILE_NAME = ".tidemark_native_calls";

    /** Whole pages on any processor. */
    private static final int FILE_BYTES = 64 << 10;

    /** A fuller disk is not probed: the node needs what is left. */
    private static final long MIN_FREE_BYTES = 16 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(NativeCallProbe.class);

    /** A call, with the consequences if it is refused and if it has no effect. */
    private enum NativeCall {
        /** Netty's native transport. */
        EPOLL("epoll", "connections need more CPU time, and those to a failed machine stay open for minutes"),
        /** {@link DiskFile#cachedBytes}. */
        MINCORE("mincore", "a read from the disk delays the other clients of its shard",
                "readers that lag need more CPU time, since cached records are loaded again"),
        /** {@link Disk#isNameCached}. */
        OPENAT2("openat2", "opening an old segment can delay the other clients of its shard",
                "readers of old segments wait for another thread to open them"),
        /** {@link DiskFile#writeBack}. */
        SYNC_FILE_RANGE("sync_file_range",
                "dirty bytes have no limit, and a writer that outruns the disk delays all others"),
        /** {@link DiskFile#evict}. */
        FADVISE("posix_fadvise", "readers of old records push recent ones out of the page cache"),
        /** {@link Disk#syncFileSystem}. */
        SYNCFS("syncfs", "closing hundreds of logs takes longer"),
        /** {@link Disk#openUncached}. */
        DIRECT_IO("O_DIRECT", "scrubs fill the page cache, and miss damage to records that are in it");

        private final String label;
        private final String ifRefused;
        private final String ifIgnored;

        NativeCall(String label, String consequence) {
            this(label, consequence, consequence);
        }

        NativeCall(String label, String ifRefused, String ifIgnored) {
            this.label = label;
            this.ifRefused = ifRefused;
            this.ifIgnored = ifIgnored;
        }
    }

    private final Set<NativeCall> refused = EnumSet.noneOf(NativeCall.class);
    private final Map<NativeCall, List<Path>> ignoredIn = new EnumMap<>(NativeCall.class);

    private NativeCallProbe() {}

    /**
     * Logs one warning for each call that does not work. Other systems than Linux are not probed.
     *
     * @param directories the log directories, which this process has locked
     */
    public static void report(List<Path> directories) {
        if (!PageCache.IS_LINUX)
            return;
        List<String> warnings = warnings(directories);
        warnings.forEach(LOG::warn);
        LOG.info("Probed the native calls: {} refused or without effect", warnings.size());
    }

    static List<String> warnings(List<Path> directories) {
        NativeCallProbe probe = new NativeCallProbe();
        // A node without log directories calls nothing but epoll.
        Stream.of(NativeCall.values()).filter(call -> call == NativeCall.EPOLL || !directories.isEmpty())
                .filter(NativeCallProbe::isRefused).forEach(probe.refused::add);
        directories.forEach(probe::probeDirectory);
        List<String> warnings = new ArrayList<>();
        probe.refused.forEach(call -> warnings.add(
                "%s is not available, so %s. Check the restrictions of the systemd unit or container, and the kernel's version"
                        .formatted(call.label, call.ifRefused)));
        probe.ignoredIn.forEach((call, where) -> warnings.add(
                "%s has no effect in %s, so %s. Use a volume with ext4 or XFS"
                        .formatted(call.label, where, call.ifIgnored)));
        return warnings;
    }

    /** Needs no file: a sandbox refuses a call before the kernel checks its arguments. */
    private static boolean isRefused(NativeCall call) {
        return switch (call) {
            case EPOLL -> !Epoll.isAvailable();
            case MINCORE -> PageCache.refusesMincore();
            case OPENAT2 -> UNSUPPORTED.contains(PageCache.lookUp(Path.of("/")));
            case SYNC_FILE_RANGE -> UNSUPPORTED.contains(PageCache.syncRange(NO_DESCRIPTOR, 0, 0));
            case FADVISE ->
                UNSUPPORTED.contains(PageCache.advise(NO_DESCRIPTOR, 0, 0, PageCache.FADV_DONTNEED));
            case SYNCFS -> !FileSystemSync.isAvailable();
            case DIRECT_IO -> false;
        };
    }

    private void probeDirectory(Path directory) {
        Path path = directory.resolve(FILE_NAME);
        try {
            if (OsDisk.INSTANCE.usableBytes(directory) < MIN_FREE_BYTES)
                return;
            try (DiskFile file = OsDisk.INSTANCE.open(path, Disk.Mode.APPEND);
                    DiskFile direct = DirectDiskFile.open(path, StandardOpenOption.READ)) {
                check(NativeCall.DIRECT_IO, directory, direct != null);
                // A mount anywhere on the machine fails a lookup that is in progress.
                check(NativeCall.OPENAT2, directory, Stream.of(path, path).anyMatch(PageCache::isNameCached));
                Files.delete(path);
                probePages(directory, file);
            }
        } catch (IOException e) {
            LOG.info("Failed to probe the native calls in {}: {}", directory, e.toString());
        }
    }

    private void probePages(Path directory, DiskFile file) throws IOException {
        boolean countsDirtyPages = dirtiesPages(file);
        boolean reportsPages = check(NativeCall.MINCORE, directory,
                file.cachedBytes(0, FILE_BYTES) == FILE_BYTES);
        file.writeBack(0, FILE_BYTES);
        boolean writesBack = countsDirtyPages
                && check(NativeCall.SYNC_FILE_RANGE, directory, dirtiesPages(file));
        if (reportsPages && writesBack) {
            file.writeBack(0, FILE_BYTES);
            file.evict(0, FILE_BYTES);
            check(NativeCall.FADVISE, directory, file.cachedBytes(0, FILE_BYTES) < FILE_BYTES);
        }
    }

    /** Writes the file, and returns whether its pages were clean: Linux counts a page for the thread that makes it dirty. */
    private static boolean dirtiesPages(DiskFile file) throws IOException {
        long before = dirtiedBytes();
        file.overwrite(ByteBuffer.allocate(FILE_BYTES), 0);
        return dirtiedBytes() - before >= FILE_BYTES;
    }

    private static long dirtiedBytes() {
        return ProcessFiles.numbers(OsDisk.PROCFS.resolve("thread-self/io")).getOrDefault("write_bytes", 0L);
    }

    /** Records a call that was allowed but had no effect, and returns whether it works. */
    private boolean check(NativeCall call, Path directory, boolean hadEffect) {
        if (refused.contains(call))
            return false;
        if (!hadEffect)
            ignoredIn.computeIfAbsent(call, _ -> new ArrayList<>()).add(directory);
        return hadEffect;
    }
}
