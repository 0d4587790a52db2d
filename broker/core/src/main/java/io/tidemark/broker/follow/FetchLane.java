package io.tidemark.broker.follow;

/** The kinds of followers that get a connection of their own, so that no acknowledgement waits behind others' megabytes. */
enum FetchLane {
    /** Followers in the ISR. Their fetches begin small, since a burst arrives here before its topic counts as bulk. */
    LIGHT(0),
    /** Followers in the ISR of {@link BulkTopics}. Their fetches grow to fill the link. */
    BULK(1),
    /** Followers outside the ISR. Their fetches grow to twice that size, so that they gain on the writers. */
    CATCHING_UP(2);

    private final int weight;

    FetchLane(int weight) {
        this.weight = weight;
    }

    /** Nobody waits for a follower that catches up, and the leader lets it join when it is only one fetch behind. */
    boolean mayPipeline() {
        return this != CATCHING_UP;
    }

    /** The relative size of its growing fetches, and of their memory. The light lane needs no part of that. */
    int weight() {
        return weight;
    }
}
