package io.tidemark.controller.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.disk.BallastDisk;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.sim.LoggedLines;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class MetadataDiskTest {
    private static final Path DATA = Path.of("/metadata");
    private static final Path BALLAST = DATA.resolve(BallastDisk.FILE_NAME);
    private static final int MIB = 1 << 20;
    private static final int DISK_MIB = 64;
    private static final int BALLAST_MIB = DISK_MIB / MetadataDisk.LARGEST_PART;

    private static final String ALONE = "listeners=CONTROLLER://127.0.0.1:9093";

    @RegisterExtension
    final LoggedLines log = new LoggedLines(MetadataDisk.class);

    private final SimulatedDisk below = new SimulatedDisk(1);
    private final BallastDisk disk = new BallastDisk(below);
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);

    private static NodeConfig config(String roles, String more) throws Exception {
        SimulatedDisk files = new SimulatedDisk(1);
        Path file = Path.of("/server.properties");
        try (DiskFile open = files.open(file, Disk.Mode.APPEND)) {
            open.append(ByteBuffer.wrap("""
                    process.roles=%s
                    node.id=1
                    controller.quorum.voters=1@127.0.0.1:9093
                    log.dirs=/metadata
                    %s
                    """.formatted(roles, more).getBytes(StandardCharsets.UTF_8)));
        }
        return new ConfigLoader(files, Path.of("/")).load(file).config();
    }

    @BeforeEach
    void begin() throws Exception {
        below.createDirectories(DATA);
        below.faults().limitBytes(DATA, (long) DISK_MIB * MIB);
        disk.use(DATA);
        SimulatedShard shard = scheduler.shard("controller");
        MetadataDisk watched = new MetadataDisk(disk, config("controller", ALONE), shard, Runnable::run);
        shard.run(watched::begin);
        checkAgain();
    }

    private void checkAgain() {
        scheduler.runForMs(MetadataDisk.CHECK_MS, 1_000);
    }

    private void write(Disk to, String name, int bytes) throws IOException {
        try (var file = to.open(DATA.resolve(name), Disk.Mode.APPEND)) {
            file.append(ByteBuffer.allocate(bytes));
        }
    }

    @Test
    void theLogGoesOnInTheSpaceOfTheBallast() throws IOException {
        assertThat(below.size(BALLAST)).isEqualTo((long) BALLAST_MIB * MIB);
        write(below, "other", (int) below.usableBytes(DATA));
        checkAgain();
        assertThat(log.messages()).hasSize(1).first().asString()
                .startsWith("The disk of the metadata log, /metadata, is full: 0 MiB of 64 are free");

        write(disk, "log", MIB);
        checkAgain();
        assertThat(below.exists(BALLAST)).isFalse();

        below.delete(DATA.resolve("other"));
        checkAgain();
        assertThat(below.exists(BALLAST)).isTrue();
        assertThat(log.messages()).hasSize(2).last().asString().contains("has free space again");
    }

    @Test
    void aBrokerWatchesTheDisksOfItsOwnDirectories() throws Exception {
        String both = "listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093";
        assertThat(MetadataDisk.isNeeded(config("controller", ALONE))).isTrue();
        assertThat(MetadataDisk.isNeeded(config("broker,controller", both))).isFalse();
        assertThat(MetadataDisk.isNeeded(config("broker,controller", both + "\nmetadata.log.dir=/other")))
                .isTrue();
    }
}
