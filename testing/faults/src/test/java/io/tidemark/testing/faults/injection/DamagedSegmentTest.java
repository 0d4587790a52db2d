package io.tidemark.testing.faults.injection;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.SystemCommand;
import io.tidemark.testing.faults.injection.DamagedSegment.Damage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that each kind of damage is what it is meant to be. */
class DamagedSegmentTest {
    private static final int SIZE = 5_000;
    private static final int POSITION = 4_500;

    @TempDir
    Path directory;
    private final byte[] expected = "x".repeat(SIZE).getBytes(StandardCharsets.US_ASCII);

    @BeforeEach
    void writeSegment() throws IOException {
        Assumptions.assumeTrue(SystemCommand.failureOf(List.of("perl", "-e", "exit")) == null, "needs perl");
        Files.write(directory.resolve("segment"), expected);
    }

    private Path damage(Damage damage, String name) {
        Path file = directory.resolve(name);
        SystemCommand.run(List.of("perl", "-e", damage.program(), file.toString(),
                String.valueOf(3 * SIZE + POSITION)));
        return file;
    }

    @Test
    void oneBitFlips() {
        expected[POSITION] ^= 1 << 3;
        assertThat(damage(Damage.FLIPPED_BIT, "segment")).hasBinaryContent(expected);
    }

    @Test
    void aFileLosesItsEnd() {
        assertThat(damage(Damage.TRUNCATED_FILE, "segment")).hasSize(POSITION);
    }

    @Test
    void theLastPageIsZeroedUpToTheEndOfTheFile() {
        Arrays.fill(expected, 4_096, SIZE, (byte) 0);
        assertThat(damage(Damage.ZEROED_PAGE, "segment")).hasBinaryContent(expected);
    }

    @Test
    void aSegmentThatWasDeletedMeanwhileIsNotCreated() {
        assertThat(damage(Damage.ZEROED_PAGE, "deleted")).doesNotExist();
    }
}
