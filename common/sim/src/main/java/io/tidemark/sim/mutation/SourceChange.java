package io.tidemark.sim.mutation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Replacements in one source file of the product.
 *
 * @param type the class, by its full name
 * @param replacements new source text by the original text, each of which must occur once
 */
public record SourceChange(String type, Map<String, String> replacements) {
    private static final String PRODUCT = "io.tidemark.";

    /**
     * Returns the source file with the bug.
     *
     * @throws IllegalStateException if the file is missing, or does not contain an original text exactly once
     */
    String source() throws IOException {
        Path file = sourceFile();
        String source = Files.readString(file);
        for (Map.Entry<String, String> each : replacements.entrySet())
            source = replace(file, source, each.getKey(), each.getValue());
        return source;
    }

    /** The first package below {@code io.tidemark} names the folder, one of whose modules has the file. */
    private Path sourceFile() throws IOException {
        String folder = type.substring(PRODUCT.length(), type.indexOf('.', PRODUCT.length()));
        try (Stream<Path> modules = Files
                .list(Path.of(System.getProperty("tidemark.root", "../.."), folder))) {
            return modules
                    .map(each -> each.resolve("src/main/java").resolve(type.replace('.', '/') + ".java"))
                    .filter(Files::exists).findAny()
                    .orElseThrow(() -> new IllegalStateException("No module has the source of " + type));
        }
    }

    private static String replace(Path file, String source, String from, String to) {
        int at = source.indexOf(from);
        if (at < 0 || source.indexOf(from, at + 1) >= 0)
            throw new IllegalStateException(
                    file + (at < 0 ? " does not contain: " : " contains more than once: ") + from);
        return source.replace(from, to);
    }
}
