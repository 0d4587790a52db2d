package io.tidemark.common.system;

import io.tidemark.common.port.Randomness;
import java.util.concurrent.ThreadLocalRandom;

/** Draws random numbers from {@link ThreadLocalRandom}. */
public final class SystemRandomness implements Randomness {
    public static final SystemRandomness INSTANCE = new SystemRandomness();

    private SystemRandomness() {}

    @Override
    public long nextLong() {
        return ThreadLocalRandom.current().nextLong();
    }

    @Override
    public int nextInt(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }
}
