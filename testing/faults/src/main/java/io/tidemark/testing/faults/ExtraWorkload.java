package io.tidemark.testing.faults;

/** A workload that an option of its own adds to those of {@code --workload}. The harness itself runs its clients. */
enum ExtraWorkload {
    /** Registers, deletes and reads schemas. */
    REGISTRY("--registry"),
    /** Writes and consumes a share group that is ordered by key. */
    ORDERED_QUEUE("--ordered-queue"),
    /** Writes without waiting for answers. */
    SATURATION("--load saturating"),
    /** Writes, replaces and cancels scheduled records. */
    SCHEDULES("--schedules");

    private final String option;

    ExtraWorkload(String option) {
        this.option = option;
    }

    String option() {
        return option;
    }
}
