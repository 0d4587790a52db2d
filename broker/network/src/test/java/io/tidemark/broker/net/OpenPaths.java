package io.tidemark.broker.net;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The files that this process has open, also deleted ones. */
public final class OpenPaths {
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");

    private OpenPaths() {}

    public static List<String> below(Path directory) {
        assumeTrue(Files.isDirectory(DESCRIPTORS), "needs " + DESCRIPTORS);
        try (Stream<Path> open = Files.list(DESCRIPTORS)) {
            Path real = directory.toRealPath();
            return open.map(OpenPaths::target).filter(each -> each.startsWith(real)).map(Path::toString)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor);
        } catch (IOException closed) {
            return descriptor;
        }
    }
}
