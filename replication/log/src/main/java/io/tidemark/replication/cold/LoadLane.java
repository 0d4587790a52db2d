package io.tidemark.replication.cold;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The loads of one priority that a shard needs from one log directory. Readers take turns, one load each, however many
 * partitions they read. Owned by the shard.
 */
final class LoadLane {
    /** The most unfinished loads of one reader. It limits what is loaded long before the reader can take it. */
    static final int MAX_LOADS_PER_READER = 64;

    /** The most unfinished loads of all readers; each keeps a file open. */
    static final int MAX_LOADS = 1_024;

    /** A load that waits or runs. */
    record QueuedLoad(Object key, PageLoad load, ReaderLoads owner, Set<Runnable> waiters) {}

    /**
     * A limit on unfinished loads. Once it is reached, nothing is admitted until half of them are done. Then those who
     * were refused try again in the order of their refusals, so partitions that are being read cannot keep others out.
     */
    private static final class LoadLimit {
        private final int max;
        private final Set<Runnable> refused = new LinkedHashSet<>();
        private int count;

        LoadLimit(int max) {
            this.max = max;
        }

        boolean admits(Runnable waiter) {
            if (count < max && refused.isEmpty())
                return true;
            refused.add(waiter);
            return false;
        }

        void release(Set<Runnable> toWake) {
            if (--count > max / 2)
                return;
            toWake.addAll(refused);
            refused.clear();
        }
    }

    /** The unfinished loads of one reader. */
    static final class ReaderLoads {
        private final Object id;
        private final Queue<QueuedLoad> waiting = new ArrayDeque<>();
        private final LoadLimit limit = new LoadLimit(MAX_LOADS_PER_READER);

        ReaderLoads(Object id) {
            this.id = id;
        }
    }

    private final Map<Object, QueuedLoad> loads = new HashMap<>();
    private final Map<Object, ReaderLoads> readers = new HashMap<>();

    /** The readers with loads that wait. */
    private final Queue<ReaderLoads> turns = new ArrayDeque<>();
    private final LoadLimit limit = new LoadLimit(MAX_LOADS);
    private int running;

    boolean isEmpty() {
        return loads.isEmpty();
    }

    /** Returns the number of a reader's unfinished loads. */
    int loadsOf(Object readerId) {
        ReaderLoads reader = readers.get(readerId);
        return reader == null ? 0 : reader.limit.count;
    }

    /** Adds a load, unless it has one with this key or no room. {@link #finish} returns the waiter in any case. */
    void add(Object readerId, Object key, Supplier<PageLoad> load, Runnable waiter) {
        QueuedLoad queued = loads.get(key);
        if (queued == null) {
            if (!limit.admits(waiter))
                return;
            ReaderLoads reader = readers.computeIfAbsent(readerId, ReaderLoads::new);
            if (!reader.limit.admits(waiter))
                return;
            queued = new QueuedLoad(key, load.get(), reader, new LinkedHashSet<>());
            loads.put(key, queued);
            limit.count++;
            reader.limit.count++;
            if (reader.waiting.isEmpty())
                turns.add(reader);
            reader.waiting.add(queued);
        }
        queued.waiters.add(waiter);
    }

    /** Returns the next load to run; null if there is none, or {@code maxRunning} run already. */
    @Nullable
    QueuedLoad take(int maxRunning) {
        ReaderLoads reader = running < maxRunning ? turns.poll() : null;
        if (reader == null)
            return null;
        running++;
        if (reader.waiting.size() > 1)
            turns.add(reader);
        return reader.waiting.remove();
    }

    /** Removes a load that has run, and returns who should try again. */
    Set<Runnable> finish(QueuedLoad done) {
        running--;
        loads.remove(done.key);
        limit.release(done.waiters);
        done.owner.limit.release(done.waiters);
        if (done.owner.limit.count == 0)
            readers.remove(done.owner.id);
        return done.waiters;
    }
}
