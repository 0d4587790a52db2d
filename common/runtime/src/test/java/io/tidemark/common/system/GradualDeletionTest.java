package io.tidemark.common.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class GradualDeletionTest {
    private static final long BYTES = GradualDeletion.MIN_FILE_BYTES;

    private final Queue<Runnable> steps = new ArrayDeque<>();
    private final GradualDeletion deletion = new GradualDeletion(steps::add, _ -> isShortOfSpace());
    private final Path directory;
    private boolean isFull;

    GradualDeletionTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private boolean isShortOfSpace() {
        return isFull;
    }

    private Path create(String name, long bytes) throws IOException {
        Path path = directory.resolve(name);
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(bytes);
        }
        return path;
    }

    private void runSteps() {
        while (!steps.isEmpty())
            steps.remove().run();
    }

    private long openDeletedFiles() throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            return descriptors.filter(this::isInDirectory).count();
        }
    }

    private boolean isInDirectory(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).startsWith(directory.toRealPath());
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }

    @Test
    void largeFileLosesItsNameAtOnceAndItsBlocksInSteps() throws IOException {
        Path file = create("segment", BYTES);
        deletion.delete(file);
        assertThat(file).doesNotExist();
        for (long left = BYTES; left > 0; left -= GradualDeletion.MIN_STEP_BYTES) {
            assertThat(deletion.backlogBytes()).isEqualTo(left);
            assertThat(openDeletedFiles()).isOne();
            steps.remove().run();
        }
        assertThat(deletion.backlogBytes()).isZero();
        assertThat(steps).isEmpty();
        assertThat(openDeletedFiles()).isZero();
    }

    @Test
    void readerKeepsTheWholeFile() throws IOException {
        Path file = create("segment", BYTES);
        try (FileChannel reader = FileChannel.open(file)) {
            deletion.delete(file);
            runSteps();
            assertThat(reader.size()).isEqualTo(BYTES);
        }
        assertThat(openDeletedFiles()).isZero();
    }

    @Test
    void otherNamesKeepTheWholeFile() throws IOException {
        Path file = create("segment", BYTES);
        Path copy = Files.createLink(directory.resolve("hard"), file);
        deletion.delete(file);
        deletion.delete(Files.createSymbolicLink(directory.resolve("symbolic"), copy));
        runSteps();
        assertThat(copy).hasSize(BYTES);
        assertThat(openDeletedFiles()).isZero();
    }

    @Test
    void smallFilesAndThoseOfAFullDiskAreFreedAtOnce() throws IOException {
        deletion.delete(create("index", BYTES - 1));
        isFull = true;
        deletion.delete(create("segment", BYTES));
        assertThat(directory).isEmptyDirectory();
        assertThat(steps).isEmpty();
    }

    @Test
    void backlogHasABoundedNumberOfFilesAndDrainsFasterWhenItIsLarge() throws IOException {
        long bytes = 1L << 30;
        for (int i = 0; i <= GradualDeletion.MAX_FILES; i++)
            deletion.delete(create("segment-" + i, bytes));
        assertThat(openDeletedFiles()).isEqualTo(GradualDeletion.MAX_FILES);
        steps.remove().run();
        assertThat(GradualDeletion.MAX_FILES * bytes - deletion.backlogBytes())
                .isGreaterThan(10 * GradualDeletion.MIN_STEP_BYTES);
        runSteps();
        assertThat(openDeletedFiles()).isZero();
    }
}
