package io.tidemark.common.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.HardwareIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinuxHardwareTest {
    private final Path sysfs;

    LinuxHardwareTest(@TempDir Path sysfs) {
        this.sysfs = sysfs;
    }

    private Path place(String name) throws IOException {
        Path path = sysfs.resolve(name);
        Files.createDirectories(Objects.requireNonNull(path.getParent()));
        return path;
    }

    private void write(String name, String content) throws IOException {
        Files.writeString(place(name), content + "\n");
    }

    private void link(String name, String target) throws IOException {
        Files.createSymbolicLink(place(name), sysfs.resolve(target));
    }

    private List<String> disksOf(String device) throws IOException {
        link("dev/block/" + device.replace('/', ':'), "devices/" + device);
        return new LinuxHardware(sysfs, Map.of()).of(device.replace('/', ':')).disks();
    }

    @Test
    void onlyUniqueIdsOfDisksCount() throws IOException {
        write("devices/nvme0n1/wwid", "nvme.1d0f-766f6c");
        write("devices/vda/serial", "4711");
        write("devices/sda/device/wwid", "t10.Google  PersistentDisk  data");
        write("devices/sdb/device/wwid", "naa.60000000000000000e00000000010001");

        assertThat(disksOf("nvme0n1")).containsExactly("nvme.1d0f-766f6c");
        assertThat(disksOf("vda")).containsExactly("4711");
        assertThat(disksOf("sda")).isEmpty();
        assertThat(disksOf("sdb")).isEmpty();
        assertThat(new LinuxHardware(sysfs, Map.of()).of("0:42")).isEqualTo(HardwareIdentity.UNKNOWN);
    }

    @Test
    void aLogicalVolumeHasTheIdOfItsDiskButIsNotItsSnapshot() throws IOException {
        write("devices/sda/device/wwid", "naa.5000");
        write("devices/sda/sda1/partition", "1");
        for (String each : List.of("dm-0", "dm-1")) {
            write("devices/" + each + "/dm/uuid", "LVM-" + each);
            link("devices/" + each + "/slaves/sda1", "devices/sda/sda1");
        }
        assertThat(disksOf("dm-0")).contains("naa.5000").isNotEqualTo(disksOf("dm-1"));
    }

    @Test
    void onlyPermanentAddressesOfCardsCountAndNoneInAContainer() throws IOException {
        for (String each : List.of("card", "random", "bridge")) {
            write("class/net/" + each + "/address", each);
            write("class/net/" + each + "/addr_assign_type", each.equals("random") ? "1" : "0");
            if (!each.equals("bridge"))
                write("class/net/" + each + "/device/vendor", "");
        }
        assertThat(new LinuxHardware(sysfs, Map.of()).of("0:42").networkCards()).containsExactly("card");
        assertThat(new LinuxHardware(sysfs, Map.of("KUBERNETES_SERVICE_HOST", "")).of("0:42").networkCards())
                .isEmpty();
    }
}
