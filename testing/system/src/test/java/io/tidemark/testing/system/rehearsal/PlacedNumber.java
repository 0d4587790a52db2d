package io.tidemark.testing.system.rehearsal;

/** A numbered record at its place in a topic. */
record PlacedNumber(int number, int partition, long offset) {
    @Override
    public String toString() {
        return "number %d at offset %d of partition %d".formatted(number, offset, partition);
    }
}
