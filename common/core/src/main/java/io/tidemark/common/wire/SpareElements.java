package io.tidemark.common.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The topics or the partitions that a pooled message has created, in use or not. Owned by that message. */
final class SpareElements<E> {
    private final Supplier<E> factory;
    private final Consumer<E> reset;
    private final List<E> created = new ArrayList<>(0);
    private int used;

    /** @param reset gives an element the values of a new one */
    SpareElements(Supplier<E> factory, Consumer<E> reset) {
        this.reset = reset;
        this.factory = factory;
    }

    /** Returns an element that is not in use. */
    E next() {
        if (used == created.size())
            created.add(factory.get());
        return created.get(used++);
    }

    /** Ends the use of all elements; returns false if they are too many to keep. */
    boolean reclaim(int maxKept) {
        if (created.size() > maxKept)
            return false;
        while (used > 0)
            reset.accept(created.get(--used));
        return true;
    }
}
