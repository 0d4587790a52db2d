package io.tidemark.broker.sim.mirror;

import java.util.function.LongConsumer;

/** Runs a seed of two clusters with a mirror. Throws if an invariant is violated. */
public final class MirrorSeedRunner implements LongConsumer {
    @Override
    public void accept(long seed) {
        new MirrorWorld(seed).run();
    }

    /** With a former leader of the copy that does not learn of the promotion. */
    public static final class OfStaleLeader implements LongConsumer {
        @Override
        public void accept(long seed) {
            new MirrorWorld(seed).runWithStaleLeader();
        }
    }
}
