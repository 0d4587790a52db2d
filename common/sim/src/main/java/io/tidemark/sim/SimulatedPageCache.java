package io.tidemark.sim;

import io.tidemark.common.port.DiskFile;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Which pages and names of a {@link SimulatedDisk} are cached. All are, until something is evicted. It changes no
 * content and takes no time. Guarded by its disk.
 */
public final class SimulatedPageCache {
    private final int pageBytes;
    private final SimulatedNamespace names;
    private final Map<SimulatedFile, BitSet> evicted = new WeakHashMap<>();

    /** The names that were looked up since all were evicted; null before that. */
    private @Nullable Set<Path> cachedNames;
    private Consumer<String> onMiss = _ -> {};
    private boolean isReporting = true;

    SimulatedPageCache(int pageBytes, SimulatedNamespace names) {
        this.pageBytes = pageBytes;
        this.names = names;
    }

    /** Evicts the pages of all files. */
    public void evictPages() {
        names.allFiles().forEach(file -> evict(file, 0, file.size() + pageBytes - 1L));
    }

    /** Evicts all names. A real system keeps those of open files. */
    public void evictNames() {
        cachedNames = new HashSet<>();
    }

    /** Sets a listener for each read or lookup that would wait for a real disk; it gets a description. */
    public void onMiss(Consumer<String> listener) {
        onMiss = listener;
    }

    /** Makes this a system that does not tell what is cached. */
    public void hide() {
        isReporting = false;
    }

    boolean isNameCached(Path path) {
        return isReporting && (cachedNames == null || cachedNames.contains(path));
    }

    void lookUp(Path path) {
        if (cachedNames != null && cachedNames.add(path))
            onMiss.accept("lookup of " + path);
    }

    long cachedBytes(SimulatedFile file, long position, long length) {
        return isReporting ? prefix(file, position, length) : DiskFile.UNKNOWN;
    }

    private long prefix(SimulatedFile file, long position, long length) {
        BitSet pages = evicted.get(file);
        long missing = pages == null ? -1 : pages.nextSetBit((int) (position / pageBytes));
        return missing < 0 ? length : Math.clamp(missing * pageBytes - position, 0, length);
    }

    void read(SimulatedFile file, Path path, long position, long length) {
        if (prefix(file, position, length) < length)
            onMiss.accept("read of " + length + " bytes at " + position + " of " + path);
        cache(file, position, length);
    }

    void cache(SimulatedFile file, long position, long length) {
        BitSet pages = evicted.get(file);
        if (pages != null && length > 0)
            pages.clear((int) (position / pageBytes), (int) Math.ceilDiv(position + length, pageBytes));
    }

    void evict(SimulatedFile file, long position, long length) {
        int first = (int) Math.ceilDiv(position, pageBytes);
        int end = (int) ((position + length) / pageBytes);
        if (first < end)
            evicted.computeIfAbsent(file, _ -> new BitSet()).set(first, end);
    }
}
