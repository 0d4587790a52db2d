package io.tidemark.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Checks that the cost of an operation does not grow with the list that it fills. */
public final class LevelCost {
    private static final int ROUNDS_PER_BOUND = 20;
    private static final int ROUNDS = Campaign.isRunning() ? 10 * ROUNDS_PER_BOUND
            : ROUNDS_PER_BOUND + 3;

    private static long calls;

    /** Marks a test that uses this class. Such tests run one at a time, since they share the count. */
    @Test
    @Tag(Campaign.SIMULATIONS)
    @ExtendWith(CountedCalls.class)
    @ResourceLock("LevelCost")
    @Target(ElementType.METHOD)
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Check {}

    private LevelCost() {}

    /** Called by each method that {@link CountedCalls} has copied. */
    public static void countCall() {
        calls++;
    }

    /** Returns the calls so far, for a test that compares the costs of its own operations. */
    public static long calls() {
        return calls;
    }

    /**
     * Runs an operation in rounds until its list overflows, and in the campaign to ten times the bound. It may cost half
     * a call for each entry more than in the cheapest round: enough for a deeper tree or an eviction, but not for a pass
     * over the list.
     *
     * @param operation gets the numbers from 0 on
     */
    public static void require(int bound, IntConsumer operation) {
        int perRound = bound / ROUNDS_PER_BOUND;
        long cheapest = Long.MAX_VALUE;
        for (int done = 0; done < ROUNDS * perRound; done += perRound) {
            long before = calls;
            IntStream.range(done, done + perRound).forEach(operation);
            long each = (calls - before) / perRound;
            cheapest = Math.min(cheapest, each);
            assertThat(each)
                    .as("the calls of an operation after %d others; the least were %d", done, cheapest)
                    .isPositive().isLessThan(cheapest + bound / 2);
        }
    }
}
