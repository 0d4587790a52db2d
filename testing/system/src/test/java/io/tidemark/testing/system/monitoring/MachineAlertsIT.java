package io.tidemark.testing.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.LoopImages;
import io.tidemark.testing.cluster.NodeHosts;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.SteadyProducer;
import io.tidemark.testing.cluster.SystemCommand;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.faults.machine.NodeClocks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alerts of clocks, disks and repeated restarts, on machines that have these faults. */
@Tag(Campaign.CLIENTS)
@Campaign.Only
class MachineAlertsIT {
    private static final int NODES = 3;
    private static final int WRONG_CLOCK = 1;
    private static final int TWO_DISKS = 2;
    private static final int MEGABYTES = 512;

    /** In {@link #FILLING_S} seconds this is enough for a forecast, and the disk is not full. */
    private static final int BYTES_AT_ONCE = 250_000;
    private static final int FILLING_S = 60;
    /** Prometheus fires after more than two restarts. */
    private static final int RESTARTS = 3;

    @TempDir
    private Path home;

    @Test
    void eachAlertFiresForItsCauseAndEndsWithIt() throws Exception {
        assumeTrue(Prometheus.isInstalled(), "needs prometheus, as in Debian's package of that name");
        NodeClocks clocks = NodeClocks.create(Files.createDirectory(home.resolve("clocks")), NODES);
        List<String> whyNot = new ArrayList<>();
        try (LoopImages disks = LoopImages.make(home, 2, MEGABYTES, whyNot)) {
            assumeTrue(whyNot.isEmpty(), () -> "needs root, loop devices and ext4: " + whyNot);
            Path both = Path.of(disks.directory(0) + "/data," + disks.directory(1) + "/data");
            try (MonitoredCluster cluster = new MonitoredCluster(home,
                    node -> node == TWO_DISKS ? both : home.resolve("data-" + node), TidemarkCluster.PATIENT,
                    clocks.of(NodeHosts.LOOPBACK))) {
                aClockIsWrong(cluster, clocks);
                aDiskFillsUp(cluster, disks.directory(0).resolve("other"));
                aDiskFails(cluster, disks);
                aNodeRestartsAgainAndAgain(cluster);
            }
        }
    }

    private static void await(MonitoredCluster cluster, String alert, boolean firing) throws Exception {
        cluster.prometheus().await("ALERTS{alertstate=\"firing\", alertname=\"" + alert + "\"}",
                found -> found.isEmpty() != firing);
    }

    private static void aClockIsWrong(MonitoredCluster cluster, NodeClocks clocks) throws Exception {
        clocks.set(WRONG_CLOCK, 30, 1);
        await(cluster, "SoonClockDiffers", true);
        clocks.reset(WRONG_CLOCK);
        await(cluster, "SoonClockDiffers", false);
    }

    private static void aDiskFillsUp(MonitoredCluster cluster, Path other) throws Exception {
        byte[] block = new byte[BYTES_AT_ONCE];
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(FILLING_S);
        try (var out = Files.newOutputStream(other)) {
            while (System.nanoTime() < end) {
                out.write(block);
                Pause.ms(100);
            }
        }
        await(cluster, "SoonDiskFillsUp", true);
        SystemCommand.run(
                "fallocate -l " + (other.toFile().getUsableSpace() - BYTES_AT_ONCE) + " " + other + ".2");
        await(cluster, "SoonDiskFull", true);
        await(cluster, "SoonDiskFillsUp", false);
        Files.delete(other);
        Files.delete(Path.of(other + ".2"));
        await(cluster, "SoonDiskFull", false);
    }

    private static void aDiskFails(MonitoredCluster cluster, LoopImages disks) throws Exception {
        String bootstrap = cluster.nodes().bootstrapServers();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(new NewTopic("orders", 6, (short) 3))).all().get();
        }
        try (SteadyProducer producer = new SteadyProducer(bootstrap, "orders", 6,
                SteadyProducer.DEFAULT_REQUEST_TIMEOUT_MS)) {
            disks.fail(1);
            await(cluster, "SoonDiskFailed", true);
            producer.finish();
            assertThat(producer.failures()).isEmpty();
        }
        cluster.nodes().process(TWO_DISKS).terminate();
        disks.restart(1);
        cluster.nodes().start(TWO_DISKS);
        await(cluster, "SoonDiskFailed", false);
    }

    private static void aNodeRestartsAgainAndAgain(MonitoredCluster cluster) throws Exception {
        for (int i = 0; i < RESTARTS; i++) {
            cluster.nodes().process(WRONG_CLOCK).kill();
            cluster.nodes().start(WRONG_CLOCK);
            cluster.prometheus().await("changes(process_start_time_seconds{instance=\""
                    + cluster.instance(WRONG_CLOCK) + "\"}[15m]) > " + i, found -> !found.isEmpty());
        }
        await(cluster, "TidemarkNodeRestarts", true);
    }
}
