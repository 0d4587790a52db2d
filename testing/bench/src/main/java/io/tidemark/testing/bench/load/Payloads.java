package io.tidemark.testing.bench.load;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/**
 * Writes values for {@code ProducerPerformance} from the quickstart's real records. The values that the tool generates
 * by itself take a random number per byte, which costs more than sending them, and no codec can compress them.
 */
public final class Payloads {
    private static final Path SAMPLE = Path.of(System.getProperty("tidemark.root", "."),
            "deploy/app/src/main/sample/packages.jsonl.gz");

    private Payloads() {}

    /** Returns the sample as one line of ASCII. */
    public static String text() throws IOException {
        try (InputStream sample = new GZIPInputStream(Files.newInputStream(SAMPLE))) {
            return new String(sample.readAllBytes(), StandardCharsets.US_ASCII).replace("\n", "")
                    .replace('\uFFFD', '?');
        }
    }

    /** Writes a file with one value of {@code bytes} bytes per line. */
    public static Path write(Path directory, int bytes) throws IOException {
        String values = text();
        StringBuilder lines = new StringBuilder();
        for (int from = 0; from + bytes <= values.length(); from += bytes)
            lines.append(values, from, from + bytes).append('\n');
        Files.createDirectories(directory);
        return Files.writeString(directory.resolve("payloads-" + bytes), lines);
    }
}
