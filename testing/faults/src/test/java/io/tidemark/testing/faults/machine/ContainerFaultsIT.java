package io.tidemark.testing.faults.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.testing.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the faults in a container are what they are meant to be. */
class ContainerFaultsIT {
    private static final String CONNECT = "timeout $2 bash -c \"echo > /dev/tcp/$1/1\" 2>&1 || echo exit $?";

    private static Hosts hosts;

    @TempDir
    Path directory;

    @BeforeAll
    static void startContainer() throws IOException {
        Assumptions.assumeTrue(Platform.available() == Platform.CONTAINERS, "No Docker engine answers");
        hosts = ContainerHosts.create(1, 1, true);
    }

    @AfterAll
    static void removeContainer() throws IOException {
        if (hosts != null)
            hosts.close();
    }

    @Test
    void aFullDiskTakesNothingUntilItIsCleared() throws IOException {
        NodeDisks disks = hosts.createDisks();
        disks.fill(1);
        assertThatThrownBy(() -> hosts.shell(1, "echo written > /disk/full"))
                .hasMessageContaining("No space");
        disks.clear(1);
        assertThat(hosts.shell(1, "echo written > /disk/full; cat /disk/full")).isEqualTo("written\n");
    }

    @Test
    void aDiskThatIsWrittenToDoesNotBecomeEmptyAgainWhileItIsFilled() throws Exception {
        NodeDisks disks = hosts.createDisks();
        try (ServerProcess writer = hosts.start(1, List.of("bash", "-c",
                "while sleep 0.02; do stat -f -c %a /disk; printf %4096s >> /disk/log; done 2> /dev/null"),
                Map.of(), directory.resolve("out"))) {
            disks.fill(1);

            List<Long> freePages = writer.output().lines().filter(each -> each.matches("[0-9]+"))
                    .map(Long::valueOf).toList();
            assertThat(freePages).isNotEmpty();
            long fewest = Long.MAX_VALUE;
            for (long free : freePages) {
                fewest = Math.min(fewest, free);
                assertThat((free - fewest) * 4_096).isLessThanOrEqualTo(32 << 20);
            }
        } finally {
            disks.clear(1);
        }
    }

    @Test
    void aFailedDiskRefusesWritesToOpenFilesAndLosesNothing() throws Exception {
        NodeDisks disks = hosts.createDisks();
        ServerProcess writer = hosts.start(1, List.of("bash", "-c",
                "trap '' XFSZ; exec 3> /disk/open; echo before >&3; read; echo after >&3"), Map.of(),
                directory.resolve("out"));
        hosts.shell(1, "timeout 30 bash -c 'until [[ -s /disk/open ]]; do sleep 0.01; done'");

        disks.fail(1, List.of(writer.pid()));
        writer.closeInput();

        assertThat(writer.awaitEnd()).isEqualTo(1);
        assertThat(writer.output()).contains("write error");
        assertThatThrownBy(() -> hosts.shell(1, "cat /disk/open")).hasMessageContaining("Permission denied");
        disks.restart(1);
        assertThat(hosts.shell(1, "cat /disk/open")).isEqualTo("before\n");
    }

    @Test
    void aDelayedPacketArrivesLate() throws IOException {
        MachineNetwork network = new MachineNetwork(hosts);
        network.startDelay(1, 300);
        try {
            assertThat(hosts.shell(1, CONNECT, hosts.address(1), 0.4)).isEqualTo("exit 124\n");
            assertThat(hosts.shell(1, CONNECT, hosts.address(1), 30)).contains("Connection refused");
        } finally {
            network.endDelay(1);
        }
    }

    @Test
    void aClockJumpsForTheNodeOnly() throws IOException {
        NodeClocks clocks = NodeClocks.create(hosts, 1);
        clocks.set(1, -3_600, 1);

        String difference = hosts.shell(1, "echo $(($(date +%s) - $(\"$@\" date +%s)))",
                clocks.prefix(1).toArray());

        assertThat(Integer.parseInt(difference.strip())).isBetween(3_540, 3_600);
    }

    @Test
    void aFailedStoreRefusesItsObjectsUntilItIsRepaired() throws IOException {
        ObjectDirectory store = ObjectDirectory.create(hosts);
        hosts.shell(1, "mkdir /shared/store/topic; echo stored > /shared/store/topic/object");
        store.fail();
        assertThatThrownBy(() -> hosts.shell(1, "cat /shared/store/topic/object"))
                .hasMessageContaining("Permission denied");
        store.repair();
        assertThat(hosts.shell(1, "cat /shared/store/topic/object")).isEqualTo("stored\n");
    }
}
