package io.tidemark.testing.system.healing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Uses the disk of a node. */
final class OtherProgram {
    private static final int BLOCK_BYTES = 4_096;

    private OtherProgram() {}

    /** Takes all free space. */
    static void fill(Path file) {
        for (int piece = 1 << 20; piece >= BLOCK_BYTES; piece /= 2) {
            try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND)) {
                while (true)
                    out.write(new byte[piece]);
            } catch (IOException full) {
                assertThat(full).hasMessageContaining("No space left");
            }
        }
    }

    /** Writes files into a new directory until one is refused. XFS still reports free space then. */
    static void fillWithSmallFiles(Path directory) {
        try {
            Files.createDirectory(directory);
            for (int i = 0;; i++)
                Files.write(directory.resolve("file-" + i), new byte[10 * BLOCK_BYTES]);
        } catch (IOException full) {
            assertThat(full).hasMessageContaining("No space left");
        }
    }
}
