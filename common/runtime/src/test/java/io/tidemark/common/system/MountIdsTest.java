package io.tidemark.common.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads a directory that is laid out like sysfs. */
class MountIdsTest {
    @TempDir
    Path sysfs;

    @TempDir
    Path data;

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    void theIdLastsUntilTheVolumeIsMountedAgain(String type) throws IOException {
        String number = MountIds.deviceNumber((long) Files.getAttribute(data, "unix:dev"));
        Files.createSymbolicLink(Files.createDirectories(sysfs.resolve("dev/block")).resolve(number),
                Path.of("../../devices/virtual/block/dm-3"));
        Path loaded = Files.createDirectories(sysfs.resolve("fs", type, "dm-3"));
        String first = MountIds.of(sysfs, type, data);
        assertThat(MountIds.of(sysfs, type, data)).isNotEmpty().isEqualTo(first);

        Files.move(loaded, sysfs.resolve("unloaded"));
        Files.createDirectory(loaded);
        assertThat(MountIds.of(sysfs, type, data)).isNotEmpty().isNotEqualTo(first);
    }

    @Test
    void btrfsHasTheIdOfItsLatestMount() throws IOException {
        Path driver = Files.createDirectories(sysfs.resolve("fs/btrfs"));
        assertThat(MountIds.of(sysfs, "btrfs", data)).isEmpty();

        long one = (long) Files.getAttribute(Files.createDirectory(driver.resolve("one")), "unix:ino");
        long other = (long) Files.getAttribute(Files.createDirectory(driver.resolve("other")), "unix:ino");
        assertThat(MountIds.of(sysfs, "btrfs", data)).isEqualTo(Long.toString(Math.max(one, other)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"zfs", "nfs4", "virtiofs"})
    void otherVolumesHaveNone(String type) throws IOException {
        assertThat(MountIds.of(sysfs, type, data)).isEmpty();
    }

    @Test
    void theMinorNumberSurroundsTheMajorOne() {
        assertThat(MountIds.deviceNumber(0x11032c)).isEqualTo("259:300");
    }
}
