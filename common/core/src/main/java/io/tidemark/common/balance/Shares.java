package io.tidemark.common.balance;

/** What the brokers have, as far as it decides which of them gets a replica that has to move. */
interface Shares {
    /** Counts a replica of a partition on a broker: 1 for one more, -1 for one less. */
    void add(int partition, int broker, int difference);

    default void move(int partition, int from, int to) {
        add(partition, from, -1);
        add(partition, to, 1);
    }

    /** Compares two brokers as the holder of a partition's replica; the one with the smaller share is first. */
    int compare(int partition, int a, int b);
}
