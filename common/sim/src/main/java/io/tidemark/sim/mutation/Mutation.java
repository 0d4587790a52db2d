package io.tidemark.sim.mutation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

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
    private static final String PRODUCT = "io.tidemark.";

    /** A bug at one place. */
    public Mutation(String claim, Class<? extends LongConsumer> simulation, int knownSeed, String type,
            String from, String to) {
        this(claim, simulation, knownSeed, type, Map.of(from, to));
    }

    /** Returns the source file with the bug. */
    String source() throws IOException {
        String source = Files.readString(sourceFile());
        for (Map.Entry<String, String> each : replacements.entrySet())
            source = replace(source, each.getKey(), each.getValue());
        return source;
    }

    /** The first package below {@code io.tidemark} names the folder, one of whose modules has the file. */
    private Path sourceFile() throws IOException {
        String folder = type.substring(PRODUCT.length(), type.indexOf('.', PRODUCT.length()));
        try (Stream<Path> modules = Files
                .list(Path.of(System.getProperty("tidemark.root", "../.."), folder))) {
            return modules
                    .map(each -> each.resolve("src/main/java").resolve(type.replace('.', '/') + ".java"))
                    .filter(Files::exists).findAny().orElseThrow(() -> new NoSuchFileException(type));
        }
    }

    private String replace(String source, String from, String to) {
        int at = source.indexOf(from);
        if (at < 0 || source.indexOf(from, at + 1) >= 0)
            throw new IllegalStateException(type + " must contain this once, for \"" + claim + "\": " + from);
        return source.replace(from, to);
    }

    @Override
    public String toString() {
        return claim;
    }
}
