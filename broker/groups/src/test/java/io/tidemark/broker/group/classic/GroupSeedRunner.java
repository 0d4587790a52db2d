package io.tidemark.broker.group.classic;

import java.util.function.LongConsumer;

/** Runs a seed of the simulation of groups. Throws if an invariant is violated. */
public final class GroupSeedRunner implements LongConsumer {
    @Override
    public void accept(long seed) {
        new GroupWorld(seed).run();
    }
}
