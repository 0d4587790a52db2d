package io.tidemark.sim;

/** The operations of a simulated disk that can fail or crash. */
public enum DiskOperation {
    OPEN(false),
    READ(false),
    LIST(false),
    CREATE(true),
    CREATE_DIRECTORY(true),
    WRITE(true),
    TRUNCATE(true),
    FORCE(true),
    RENAME(true),
    DELETE(true),
    SYNC_DIRECTORY(true),
    SYNC_FILE_SYSTEM(true);

    private final boolean counted;

    DiskOperation(boolean counted) {
        this.counted = counted;
    }

    /** Whether the operation changes something, and so has a number at which a crash can be set. */
    public boolean isCounted() {
        return counted;
    }
}
