package io.tidemark.testing.system.linux;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs the Debian package on Debian's kernel, and runs a node under its unit, with cgroups v2 and XFS. The tests share
 * that node, since a start takes long in an emulator. Those that restart it come last.
 */
@Tag(Campaign.RELEASE)
@Campaign.Only
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SystemdNodeIT {
    private static final int RECORDS = 2_400;
    private static final String INSTALL = """
            dpkg --install /mnt/tidemark_*.deb
            install -d -o tidemark /srv/data
            cd /etc/tidemark
            sed -i 's,^log.dirs=.*,log.dirs=/srv/data,' server.properties
            printf '%s\\n' JAVA_HOME=/mnt/java TIDEMARK_OPTS=-XX:TieredStopAtLevel=1 >> environment
            cd /etc/systemd/system
            mkdir tidemark.service.d
            printf '%s\\n' '[Slice]' MemoryMax=1G > limited.slice
            printf '%s\\n' '[Service]' Slice=limited.slice > tidemark.service.d/override.conf
            systemctl daemon-reload""";
    private static final String AWAIT_READY = """
            until node=$(pgrep --euid tidemark --exact java); do sleep 2; done
            until tidemark-health &> /dev/null; do kill -0 $node; sleep 5; done""";
    private static final String LOG_SINCE_START = "journalctl --output cat"
            + " _SYSTEMD_INVOCATION_ID=$(systemctl show --value -p InvocationID tidemark)";
    /** XFS refuses a new file while it still reports free space. Files of one block leave room for none. */
    private static final String FILL_VOLUME = """
            mkdir /srv/other
            fallocate --length $(($(df --output=avail /srv | tail -1) - 2048))K /srv/other/large
            for round in 1 2 3; do
              ! split --bytes 4096 /dev/zero /srv/other/small-$round-
              sync
            done
            df /srv""";

    private static DebianMachine machine;

    @BeforeAll
    static void installAndWrite(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        Path files = Files.createDirectory(directory.resolve("files"));
        Command.in(files, System.getProperty("tidemark.root") + "/deploy/debian/build",
                System.getProperty("tidemark.home"), System.getProperty("tidemark.version"), ".").output();
        // A JDK of Debian has links into /etc, and some that lead nowhere.
        Command.in(files, "bash", "-c", "cp -rL \"$0\" java; java/bin/java -version",
                System.getProperty("java.home")).output();
        machine = new DebianMachine(directory);
        assertThat(machine.shell("uname -r; stat -fc %T /sys/fs/cgroup /srv")).endsWith("cgroup2fs\nxfs");
        machine.shell(INSTALL);
        machine.shell("systemctl start tidemark\n" + AWAIT_READY);
        machine.shell("yes $(printf %050000d 0) | head -" + RECORDS
                + " | kcat -b 127.0.0.1 -P -t orders -X enable.idempotence=true"
                + " -X topic.metadata.propagation.max.ms=600000 -X message.timeout.ms=0; sync");
    }

    @AfterAll
    static void powerOff() throws InterruptedException {
        if (machine != null)
            machine.powerOff();
    }

    @Test
    @Order(1)
    void theUnitAllowsEveryNativeCall() throws IOException {
        assertThat(logAfterProbe()).contains("Probed the native calls: 0 ");
        assertThatCachedRecordsAreNotReadFromTheDisk();
    }

    /** Linux pauses writers when 15 % of the memory is dirty. */
    @Test
    @Order(2)
    void theLowestMemoryLimitOfTheUnitAndItsSliceCounts() throws IOException {
        assertThat(machine.shell(LOG_SINCE_START + " | grep 'Running with'"))
                .containsPattern("heap=2\\d\\dMiB");
        assertThat(dirtyLimitMib()).isBetween(0.10 * 1024, 0.15 * 1024);

        machine.shell("systemctl set-property --runtime tidemark MemoryHigh=640M");
        double lowered = dirtyLimitMib();
        machine.shell("systemctl set-property --runtime tidemark MemoryHigh=infinity");
        assertThat(lowered).isLessThan(0.15 * 640);
    }

    @Test
    @Order(3)
    void aKilledNodeComesBackUnderAStricterUnitWithWarningsAndItsCachedRecords() throws IOException {
        machine.shell("""
                printf '%s\\n' 'SystemCallFilter=~mincore syncfs' RestrictSUIDSGID=yes \\
                  >> /etc/systemd/system/tidemark.service.d/override.conf
                systemctl daemon-reload
                systemctl kill --signal KILL tidemark
                until (($(systemctl show --value -p NRestarts tidemark))); do sleep 2; done
                """ + AWAIT_READY);

        assertThatCachedRecordsAreNotReadFromTheDisk();
        assertThat(logAfterProbe()).containsOnlyOnce("mincore").containsOnlyOnce("openat2")
                .containsOnlyOnce("syncfs").doesNotContain("power failure", "mounted again");
    }

    @Test
    @Order(4)
    void aNodeStartsOnAVolumeThatAnotherProgramHasFilled() throws IOException {
        assertThat(machine.shell("systemctl stop tidemark; systemctl show --value -p Result tidemark"))
                .isEqualTo("success");
        machine.shell(FILL_VOLUME);
        machine.shell("systemctl start tidemark\n" + AWAIT_READY);

        readAllRecords();
        machine.shell("test ! -e /srv/data/.tidemark_ballast");
    }

    private static String logAfterProbe() throws IOException {
        return machine.shell("until %s | grep -q 'Probed the native calls'; do sleep 2; done; %1$s"
                .formatted(LOG_SINCE_START));
    }

    private static void assertThatCachedRecordsAreNotReadFromTheDisk() throws IOException {
        long before = mibReadFromVolume();
        readAllRecords();
        readAllRecords();
        assertThat(mibReadFromVolume() - before).isLessThan(10);
    }

    private static long mibReadFromVolume() throws IOException {
        return Long.parseLong(machine.shell("awk '{ print int($3 / 2048) }' /sys/block/vdc/stat"));
    }

    private static void readAllRecords() throws IOException {
        assertThat(machine.shell("kcat -b 127.0.0.1 -m 60 -C -t orders -qe -f '%o\\n' | wc -l")).asInt()
                .isEqualTo(RECORDS);
    }

    /** The first request makes the node read its limits again. */
    private static double dirtyLimitMib() throws IOException {
        return Double.parseDouble(machine.shell("""
                for _ in 1 2; do curl -s 127.0.0.1:9404/metrics; sleep 5; done |
                  awk '/^tidemark_disk_dirty_limit_bytes/ { bytes = $2 } END { print bytes / 2^20 }'"""));
    }
}
