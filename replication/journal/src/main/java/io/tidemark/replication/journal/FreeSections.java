package io.tidemark.replication.journal;

import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The sections of a journal that no replay needs, in the order in which they are used again. Their old frames may have
 * records that were deleted since. A busy journal soon overwrites those, and a quiet one erases them. Safe on any thread.
 */
final class FreeSections {
    /**
     * @param staleBytes how much of its start has old frames; the rest is zeros
     * @param sinceMs when the first of those was written
     */
    record Free(int number, int staleBytes, long sinceMs) {}

    private final Queue<Free> sections = new ConcurrentLinkedQueue<>();
    /** Keeps a disk that hangs from taking more than one thread. */
    private final AtomicBoolean isErasing = new AtomicBoolean();

    void addBlank(int number) {
        add(new Free(number, 0, 0));
    }

    void add(Free section) {
        sections.add(section);
    }

    @Nullable
    Free poll() {
        return sections.poll();
    }

    boolean isEmpty() {
        return sections.isEmpty();
    }

    boolean hasFrames() {
        return sections.stream().anyMatch(each -> each.staleBytes > 0);
    }

    /** Erases the frames of one section that was begun before a time. It is not free meanwhile. Blocks. */
    void eraseOne(JournalFile file, long beforeMs) throws IOException {
        if (!isErasing.compareAndSet(false, true))
            return;
        Free old = sections.stream().filter(each -> each.staleBytes > 0 && each.sinceMs <= beforeMs)
                .findFirst()
                .orElse(null);
        if (old != null && sections.remove(old)) {
            file.erase(old.number, 0, old.staleBytes);
            addBlank(old.number);
        }
        isErasing.set(false);
    }
}
