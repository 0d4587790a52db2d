package io.tidemark.testing.faults.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.testing.cluster.LoopImages.VolumeType;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the faults of disks are what they are meant to be, on file systems of this machine. */
@ParameterizedClass
@EnumSource(VolumeType.class)
class NodeDisksTest {
    @TempDir
    Path directory;

    private final VolumeType type;
    private NodeDisks disks;
    private Hosts hosts;

    NodeDisksTest(VolumeType type) {
        this.type = type;
    }

    @BeforeEach
    void mount() throws IOException {
        try {
            hosts = NamespaceHosts.create(directory, 2, 2, type);
            disks = hosts.createDisks();
        } catch (IOException notHere) {
            Assumptions.abort(String.valueOf(notHere.getMessage()));
        }
    }

    @AfterEach
    void unmount() throws IOException {
        if (hosts != null)
            hosts.close();
    }

    private Path write(int node) throws IOException {
        return Files.writeString(disks.directory(node).resolve("file"), "written");
    }

    @Test
    void aFullDiskTakesNothingUntilItIsCleared() throws IOException {
        disks.fill(1);
        assertThatThrownBy(() -> write(1)).isInstanceOf(IOException.class).hasMessageContaining("No space");
        assertThat(write(2)).hasContent("written");
        disks.clear(1);
        assertThat(write(1)).hasContent("written");
    }

    /** A sync that is under way when the power fails commits the names of all new files, but not their content. */
    @Test
    void aPowerFailureCountsEvenIfTheJournalHasTheNameOfItsWitness() throws IOException {
        Path witness = disks.directory(1).resolve("witness");
        try (FileChannel name = FileChannel.open(witness, StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            name.force(true);
        }
        disks.cutPower(List.of(1), List.of());
        disks.restart(1);
        assertThat(witness).doesNotExist();
    }

    @Test
    void aFailedDiskLosesNothingThatWasWritten() throws IOException {
        Path file = write(1);
        disks.fail(1, List.of());
        assertThatThrownBy(() -> Files.readString(file)).isInstanceOf(IOException.class);
        disks.restart(1);
        assertThat(file).hasContent("written");
    }

    @Test
    void aPowerFailureLosesWhatWasNotSynced() throws IOException {
        Path lost = write(1);
        disks.cutPower(List.of(1), List.of());
        disks.restart(1);
        assertThat(lost).doesNotExist();
    }

    @Test
    void overlappingStallsBlockWritesUntilTheLastOneEnds() throws Exception {
        disks.stall(List.of(1));
        disks.stall(List.of(1, 2));
        Process writer = startWriter(1);
        disks.resume(List.of(1, 2));
        assertThat(write(2)).hasContent("written");
        assertThat(writer.waitFor(200, TimeUnit.MILLISECONDS)).isFalse();
        disks.resume(List.of(1));
        assertThat(writer.onExit()).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void aDiskThatFailsDuringStallsWorksAfterItsRestart() throws IOException {
        disks.stall(List.of(1));
        disks.fail(1, List.of());
        disks.stall(List.of(1));
        disks.restart(1);
        assertThat(startWriter(1).onExit()).succeedsWithin(Duration.ofMinutes(1));
        assertThat(disks.directory(1).resolve("file")).exists();
    }

    @Test
    void theRemovalOfTheMachinesEndsAStall() throws Exception {
        disks.stall(List.of(1));
        Process writer = startWriter(1);
        assertThat(writer.waitFor(200, TimeUnit.MILLISECONDS)).isFalse();
        hosts.close();
        assertThat(writer.onExit()).succeedsWithin(Duration.ofMinutes(1));
    }

    private Process startWriter(int node) throws IOException {
        return new ProcessBuilder("touch", disks.directory(node).resolve("file").toString()).start();
    }
}
