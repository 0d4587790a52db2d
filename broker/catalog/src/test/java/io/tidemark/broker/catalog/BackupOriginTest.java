package io.tidemark.broker.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.common.port.HardwareIdentity;
import io.tidemark.common.system.OsDisk;
import io.tidemark.sim.SimulatedDisk;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupOriginTest {
    private static Optional<String> mounts(String volume, String mount, String directory) {
        return new BackupOrigin(new ForwardingDisk(OsDisk.INSTANCE) {
            @Override
            public String volumeId(Path path) {
                return volume;
            }

            @Override
            public String mountId(Path path) {
                return mount;
            }
        }, List.of(Path.of(directory))).mounts();
    }

    @Test
    void onlyTheSameMountOfTheSameBootIsRecognized() {
        assertThat(mounts("boot/7", "1", "data")).isPresent().isEqualTo(mounts("boot/7", "1", "data"))
                .isNotIn(
                        mounts("other/7", "1", "data"), mounts("boot/7", "2", "data"),
                        mounts("boot/7", "1", "copy"));
        assertThat(List.of(mounts("", "1", "data"), mounts("boot/7", "", "data")))
                .allMatch(Optional::isEmpty);
    }

    private static boolean keepsAPlace(HardwareIdentity before, HardwareIdentity after) {
        SimulatedDisk disk = new SimulatedDisk(1);
        int[] boots = {0};
        BackupOrigin origin = new BackupOrigin(new ForwardingDisk(disk) {
            @Override
            public String volumeId(Path path) {
                return "boot " + boots[0];
            }
        }, List.of(Path.of("/data")));
        disk.moveTo(before);
        List<String> places = origin.places();
        boots[0]++;
        disk.moveTo(after);
        return !Collections.disjoint(places, origin.places());
    }

    @Test
    void onlyTheSameDisksOfTheSameMachineAreRecognizedAfterABoot() {
        HardwareIdentity original = new HardwareIdentity(List.of("a"), List.of("x"));
        HardwareIdentity withoutSerialNumber = new HardwareIdentity(List.of(), List.of("x"));

        assertThat(keepsAPlace(original, original)).isTrue();
        assertThat(keepsAPlace(original, new HardwareIdentity(List.of("b"), List.of("x")))).isFalse();
        assertThat(keepsAPlace(original, new HardwareIdentity(List.of("a"), List.of("y")))).isFalse();
        assertThat(keepsAPlace(withoutSerialNumber, withoutSerialNumber)).isFalse();
    }
}
