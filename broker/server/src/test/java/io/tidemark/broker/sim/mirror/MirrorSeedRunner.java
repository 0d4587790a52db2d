package io.tidemark.broker.sim.mirror;

import java.util.function.LongConsumer;

/** Runs a seed of two clusters with a mirror. Throws if an invariant is violated. */
public final class MirrorSeedRunner implements LongConsumer {
    @Override
    public void accept(long seed) {
        new MirrorWorld(seed).run();
    }
}
