package io.tidemark.sim.mutation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/**
 * Searches for a seed with which the simulation of a {@link Mutation} fails. Begins with the known seed, and goes on
 * if that one no longer detects the bug, for example after a change of the simulation. With
 * {@code -Dmutation.count=true} it runs all seeds, and reports how many detect the bug.
 */
public final class MutationSearch {
    private static final int MAX_SEEDS = 300;
    private static final int MAX_TEXT = 160;

    private final Mutation mutation;
    private final LongConsumer simulation;
    private final LongConsumer unchanged;
    private int caught;

    private MutationSearch(Mutation mutation, Path patched) throws IOException, ReflectiveOperationException {
        this.mutation = mutation;
        simulation = new MutatedProduct(mutation.change(), patched).simulation(mutation.simulation());
        unchanged = mutation.simulation().getConstructor().newInstance();
    }

    /**
     * Fails if no seed detects the bug.
     *
     * @param patched directory for the compiled classes; must be empty, and used only for this
     */
    public static void requireCaught(Mutation mutation, Path patched)
            throws IOException, ReflectiveOperationException {
        new MutationSearch(mutation, patched).run(Boolean.getBoolean("mutation.count"));
    }

    private void run(boolean countsAll) {
        for (int i = 0; i < MAX_SEEDS && (countsAll || caught == 0); i++)
            run(mutation.knownSeed() + i);
        if (countsAll)
            System.err.println(mutation + ": caught by " + caught + " of " + MAX_SEEDS + " seeds");
        if (caught == 0)
            throw new AssertionError("no seed detects that " + mutation);
    }

    private void run(long seed) {
        try {
            simulation.accept(seed);
        } catch (AssertionError found) {
            requireNoLinkageError(found);
            if (caught++ == 0) {
                // A seed that fails without the bug too would prove nothing.
                unchanged.accept(seed);
                System.err.println(mutation + ": caught by seed " + seed + ": " + firstLine(found));
            }
        }
    }

    /** A simulation reports any error of a task as a failure, also one of class loading, which detects nothing. */
    private void requireNoLinkageError(AssertionError found) {
        for (Throwable cause = found; cause != null; cause = cause.getCause()) {
            if (cause instanceof LinkageError)
                throw new IllegalStateException("Failed to load the classes for \"" + mutation + "\"", found);
        }
    }

    private static String firstLine(AssertionError found) {
        String text = String.valueOf(found.getMessage());
        return text.substring(0, Math.min(text.length(), MAX_TEXT)).lines().findFirst().orElse("");
    }
}
