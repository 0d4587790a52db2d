package io.tidemark.sim.mutation;

import java.util.Map;
import java.util.function.LongConsumer;

/**
 * A deliberate bug: replacements in one source file of the product.
 *
 * @param claim what the product does with the bug
 * @param simulation runs a seed, and throws an {@link AssertionError} if it detects a bug; has a public constructor
 *     without parameters
 * @param knownSeed a seed that detected the bug when it was added
 * @param type the class, by its full name
 * @param replacements new source text by the original text, each of which must occur once
 */
public record Mutation(String claim, Class<? extends LongConsumer> simulation, int knownSeed, String type,
        Map<String, String> replacements) {
    /** A bug at one place. */
    public Mutation(String claim, Class<? extends LongConsumer> simulation, int knownSeed, String type,
            String from, String to) {
        this(claim, simulation, knownSeed, type, Map.of(from, to));
    }

    public SourceChange change() {
        return new SourceChange(type, replacements);
    }

    @Override
    public String toString() {
        return claim;
    }
}
