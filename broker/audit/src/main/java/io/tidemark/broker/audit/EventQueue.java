package io.tidemark.broker.audit;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** The events of this node that wait for one partition, within a bound. Any thread adds, and one takes. */
final class EventQueue {
    /** About 8,000 events. */
    static final int MAX_BYTES = 4 << 20;

    final int partition;
    private final Queue<byte[]> events = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong size = new AtomicLong();

    EventQueue(int partition) {
        this.partition = partition;
    }

    /** Adds an event, and returns false if there is no room for it. */
    boolean offer(byte[] event) {
        if (bytes.addAndGet(event.length) > MAX_BYTES) {
            bytes.addAndGet(-event.length);
            return false;
        }
        size.incrementAndGet();
        events.add(event);
        return true;
    }

    /** Returns the oldest events, of which the last may exceed the limit. They stay until they are removed. */
    List<byte[]> peek(int maxBytes) {
        List<byte[]> oldest = new ArrayList<>();
        long taken = 0;
        for (Iterator<byte[]> each = events.iterator(); each.hasNext() && taken < maxBytes;) {
            oldest.add(each.next());
            taken += oldest.getLast().length;
        }
        return oldest;
    }

    void remove(int count) {
        for (int i = 0; i < count; i++)
            bytes.addAndGet(-events.remove().length);
        size.addAndGet(-count);
    }

    long size() {
        return size.get();
    }
}
