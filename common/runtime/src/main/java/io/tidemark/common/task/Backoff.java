package io.tidemark.common.task;

import io.tidemark.common.port.Randomness;

/**
 * Exponential backoff with jitter: the pause doubles up to a maximum, and a random part of it, at least half, is used,
 * so that many nodes do not retry at the same moment. Confined to one thread.
 */
public final class Backoff {
    private final Randomness randomness;
    private final int firstMs;
    private final int maxMs;
    private int nextMs;

    public Backoff(Randomness randomness, int firstMs, int maxMs) {
        if (firstMs < 1 || maxMs < firstMs)
            throw new IllegalArgumentException("invalid backoff: from " + firstMs + " to " + maxMs + " ms");
        this.randomness = randomness;
        this.firstMs = firstMs;
        this.maxMs = maxMs;
        nextMs = firstMs;
    }

    /** Returns a pause without jitter: the first one, doubled a number of times, up to the maximum. */
    public static int doubledMs(int firstMs, int maxMs, long doublings) {
        return (int) Math.min(maxMs, (long) firstMs << Math.clamp(doublings, 0, Integer.SIZE - 1));
    }

    /** Returns the next pause in milliseconds, at least 1. */
    public int nextMs() {
        int most = nextMs;
        nextMs = doubledMs(nextMs, maxMs, 1);
        int least = (most + 1) / 2;
        return least + randomness.nextInt(most - least + 1);
    }

    /** Called after a success: the next pause is the first one again. */
    public void reset() {
        nextMs = firstMs;
    }
}
