package io.tidemark.common.budget;

/**
 * The part of a budget that one owner uses, such as a log or a coordinator. The owner closes it when it drops its state,
 * which returns all of it. Used by one thread at a time.
 */
public final class MemoryAccount {
    private final MemoryBudget budget;
    private long bytes;
    private boolean isClosed;

    public MemoryAccount(MemoryBudget budget) {
        this.budget = budget;
    }

    /** Returns whether new state of this size fits; see {@link MemoryBudget#admits}. */
    public boolean admits(long newBytes) {
        return budget.admits(newBytes);
    }

    /** Counts state that was added, or with a negative size, removed. Has no effect once it is closed. */
    public void add(long addedBytes) {
        if (isClosed)
            return;
        bytes += addedBytes;
        budget.add(addedBytes);
    }

    /** Reports the size of all the owner's state. */
    public void set(long totalBytes) {
        add(totalBytes - bytes);
    }

    public long bytes() {
        return bytes;
    }

    public void close() {
        set(0);
        isClosed = true;
    }
}
