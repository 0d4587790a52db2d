package io.tidemark.controller.decision;

/**
 * The limits of one step of a {@link Sweep}: other commands wait for about as long as a step takes.
 *
 * @param changes the most partitions that are changed
 * @param visits the most partitions that are checked; at least 2, since going on to the next topic counts as one, too
 */
public record StepSize(int changes, int visits) {
    public static final StepSize DEFAULT = new StepSize(Sweep.MAX_CHANGES, Sweep.MAX_VISITS);

    public StepSize {
        if (changes < 1 || visits < 2)
            throw new IllegalArgumentException("a step of " + changes + " changes and " + visits + " visits");
    }
}
