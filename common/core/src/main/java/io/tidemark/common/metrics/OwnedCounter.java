package io.tidemark.common.metrics;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** A sum that one thread increases and any thread may read. It costs its owner as much as a plain field. */
public final class OwnedCounter {
    private static final VarHandle VALUE;

    static {
        try {
            VALUE = MethodHandles.lookup().findVarHandle(OwnedCounter.class, "value", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    @SuppressWarnings("UnusedVariable") // Accessed through the handle.
    private long value;

    /** Adds a number. Only the owner may call this. */
    public void add(long number) {
        VALUE.setOpaque(this, get() + number);
    }

    /** Adds one. Only the owner may call this. */
    public void increment() {
        add(1);
    }

    /** Returns the sum, which may be a moment old on other threads. */
    public long get() {
        return (long) VALUE.getOpaque(this);
    }
}
