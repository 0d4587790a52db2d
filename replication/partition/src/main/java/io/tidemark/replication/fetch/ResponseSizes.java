package io.tidemark.replication.fetch;

/** The bytes of records in the last responses of a session, as many as can be in flight. Owned by the shard. */
final class ResponseSizes {
    private final int[] sizes = new int[ShardFetchSession.MAX_IN_FLIGHT];
    private int newest;

    void add(int bytes) {
        newest = (newest + 1) % sizes.length;
        sizes[newest] = bytes;
    }

    int sumOfLast(int count) {
        long sum = 0;
        for (int i = 0; i < count; i++)
            sum += sizes[Math.floorMod(newest - i, sizes.length)];
        return Math.clamp(sum, 0, Integer.MAX_VALUE);
    }
}
