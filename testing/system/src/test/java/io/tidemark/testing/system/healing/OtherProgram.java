package io.tidemark.testing.system.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.disk.BallastDisk;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** Uses the disk of a node. */
final class OtherProgram {
    private static final int BLOCK_BYTES = 4_096;

    private OtherProgram() {}

    /**
     * Takes all free space, but not that of a ballast: a node that deletes one meanwhile has found the disk full. A program
     * that went on would fill the disk a second time, whenever a write of the node happened to come in between.
     *
     * @param nodeDirectory has the node's ballast
     */
    static void fill(Path file, Path nodeDirectory) throws IOException {
        List<Path> ballast;
        try (Stream<Path> files = Files.list(nodeDirectory)) {
            ballast = files.filter(each -> each.getFileName().toString().startsWith(BallastDisk.FILE_NAME))
                    .toList();
        }
        for (int piece = 1 << 20; piece >= BLOCK_BYTES; piece /= 2) {
            try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND)) {
                while (ballast.stream().allMatch(Files::exists))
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
