package io.tidemark.sim;

import java.util.concurrent.TimeUnit;

/**
 * The latency of messages in one direction between two hosts.
 *
 * @param minMicros the minimum
 * @param maxMicros the maximum without a spike
 * @param spikeOneIn one message in this many has a spike
 * @param spikeMicros the maximum that a spike adds
 */
public record LinkLatency(long minMicros, long maxMicros, int spikeOneIn, long spikeMicros) {
    /** Machines in one data center, whose processes pause now and then. */
    public static final LinkLatency SAME_ROOM = new LinkLatency(50, 1_000, 200, 30_000);

    /** A link that loses packets, or a host that swaps. */
    public static final LinkLatency SLOW = new LinkLatency(20_000, 300_000, 20, 1_000_000);

    public LinkLatency {
        if (minMicros < 0 || maxMicros < minMicros || spikeOneIn < 1 || spikeMicros < 0)
            throw new IllegalArgumentException("a link cannot take from " + minMicros + " to " + maxMicros
                    + " us, and one in " + spikeOneIn + " messages " + spikeMicros + " us more");
    }

    long drawNanos(SeededRandomness randomness) {
        long micros = minMicros + randomness.nextLong(maxMicros - minMicros + 1);
        if (randomness.oneIn(spikeOneIn))
            micros += randomness.nextLong(spikeMicros + 1);
        return TimeUnit.MICROSECONDS.toNanos(micros);
    }
}
