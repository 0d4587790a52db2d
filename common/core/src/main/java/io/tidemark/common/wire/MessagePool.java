package io.tidemark.common.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Keeps the messages that one connection has finished with, so that its next ones need no new objects. A message that is
 * never recycled is ordinary garbage. Owned by the connection's shard.
 */
public final class MessagePool<M> {
    /** A message between brokers with more topics or partitions is not kept. One of this size takes about 10 KiB. */
    public static final int MAX_ELEMENTS_OF_BROKERS = 32;

    /** The same for clients, which may have many more connections. */
    public static final int MAX_ELEMENTS_OF_CLIENTS = 2;

    private final Function<MessagePool<M>, M> factory;
    private final int capacity;
    private final int maxElements;
    private final List<M> free = new ArrayList<>(0);

    MessagePool(int capacity, int maxElements, Function<MessagePool<M>, M> factory) {
        this.capacity = capacity;
        this.maxElements = maxElements;
        this.factory = factory;
    }

    /** The most topics, and the most partitions, of a message that is kept. */
    int maxElements() {
        return maxElements;
    }

    /** Returns a message whose fields have their defaults. */
    public M take() {
        return free.isEmpty() ? factory.apply(this) : free.removeLast();
    }

    @SuppressWarnings("ReferenceEquality")
    void put(M message) {
        for (int i = 0; i < free.size(); i++) {
            if (free.get(i) == message)
                throw new IllegalStateException("a message was recycled twice");
        }
        if (free.size() < capacity)
            free.add(message);
    }
}
