package io.tidemark.testing.bench.host;

/** Measures the heap of this JVM. */
public final class Heap {
    private static final int COLLECTIONS = 3;

    private Heap() {}

    /** Returns the bytes that are still reachable after full collections. */
    public static long heldBytes() {
        for (int i = 0; i < COLLECTIONS; i++) System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
