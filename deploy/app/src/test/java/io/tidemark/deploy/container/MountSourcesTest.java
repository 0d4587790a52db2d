package io.tidemark.deploy.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountSourcesTest {
    private final Path layer;
    private final Path data;

    MountSourcesTest(@TempDir Path root) throws IOException {
        layer = Files.createDirectory(root.resolve("tmp"));
        data = Files.createDirectory(root.resolve("data"));
    }

    private void start(String container, String source) throws CommandException {
        new MountSources(layer, container,
                Mounts.parse("2 1 8:1 " + source + " " + data + " rw - ext4 /dev/sda1 rw"))
                .check(List.of(data));
    }

    @Test
    void aRestartOnAnEmptyMountPointOfTheHostIsRefusedUntilTheVolumeIsBack() throws CommandException {
        start("one", "/");
        for (int i = 0; i < 2; i++)
            assertThatThrownBy(() -> start("one", "/mnt/volume"))
                    .hasMessageContaining("Mount the volume on the host");
        assertThatNoException().as("another container").isThrownBy(() -> start("two", "/mnt/volume"));
        assertThatNoException().as("an emptied or replaced volume").isThrownBy(() -> start("one", "/"));
    }

    @Test
    void dataThatWasMovedToAnotherSourceStarts() throws Exception {
        start("one", "/");
        Files.createFile(data.resolve("meta.properties"));
        assertThatNoException().isThrownBy(() -> start("one", "/mnt/volume"));
    }

    @Test
    void aContainerWithoutAVolumeStartsAndRecordsNothing() throws CommandException {
        new MountSources(layer, "one", Mounts.parse("1 0 0:1 / / rw - overlay overlay rw"))
                .check(List.of(data));
        assertThat(layer).isEmptyDirectory();
    }
}
