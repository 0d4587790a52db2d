package io.tidemark.testing.faults.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the faults of disks are what they are meant to be, on file systems of this machine. */
class NodeDisksTest {
    @TempDir
    Path directory;

    private NodeDisks disks;
    private Hosts hosts;

    @BeforeEach
    void mount() throws IOException {
        try {
            hosts = NamespaceHosts.create(directory, 2, 2);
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
}
