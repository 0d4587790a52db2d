package io.tidemark.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownVolumesTest {
    private final Set<Path> mounted = new HashSet<>();
    private final Path state;
    private final Path volume;
    private final Path data;
    private final KnownVolumes volumes;

    KnownVolumesTest(@TempDir Path root) {
        state = root.resolve("state");
        volume = root.resolve("volume");
        data = volume.resolve("data");
        volumes = new KnownVolumes(new StateFolder(state),
                path -> mounted.stream().filter(path::startsWith).findAny().orElse(Path.of("/")));
        mounted.add(volume);
    }

    private static void format(Path directory) throws IOException {
        Files.createFile(Files.createDirectories(directory).resolve("meta.properties"));
    }

    @Test
    void anEmptyNodeIsRefusedUntilItsVolumeIsBack() throws CommandException {
        volumes.check(List.of(data));
        mounted.clear();
        assertThatThrownBy(() -> volumes.check(List.of(data)))
                .hasMessageContaining("its volume is not mounted at " + volume)
                .hasMessageContaining("delete " + state);

        mounted.add(volume);
        assertThatNoException().as("an emptied or replaced volume")
                .isThrownBy(() -> volumes.check(List.of(data)));
    }

    @Test
    void dataThatWasMovedOffItsVolumeStartsAndIsForgotten() throws Exception {
        volumes.check(List.of(data));
        mounted.clear();
        format(data);
        volumes.check(List.of(data));
        assertThat(state).isEmptyDirectory();
    }

    @Test
    void aStartOnTheOtherDirectoriesDoesNotForgetAMissingVolume() throws Exception {
        Path other = state.resolveSibling("other");
        format(other);
        format(data);
        volumes.check(List.of(data, other));
        Files.delete(data.resolve("meta.properties"));
        mounted.clear();

        volumes.check(List.of(data, other));
        assertThatThrownBy(() -> volumes.check(List.of(data))).isInstanceOf(CommandException.class);
    }

    @Test
    void aDeletedDirectoryIsForgottenOnlyWhileItsVolumeIsMounted() throws CommandException {
        List<Path> ofAnotherNode = List.of(state.resolveSibling("other"));
        volumes.check(List.of(data));
        mounted.clear();
        volumes.check(ofAnotherNode);
        assertThat(state).isNotEmptyDirectory();

        mounted.add(volume);
        volumes.check(ofAnotherNode);
        assertThat(state).isEmptyDirectory();
    }

    @Test
    void aDirectoryThatDoesNotExistYetIsOnTheDeviceOfItsParent() {
        assertThat(KnownVolumes.findMountPoint(Path.of("/dev/not/there"))).isEqualTo(Path.of("/dev"));
    }
}
