package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.system.migration.MirrorsPage.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page through a disaster between two nodes of Tidemark, the reversal, and a second one. */
class MirrorFailoverIT {
    private static final String STATUS = "mirror status standby";

    @TempDir
    Path directory;

    private MirrorSide east;
    private MirrorSide west;
    private String eastRegistry;
    private String westRegistry;
    private MirrorsPage page;

    @BeforeEach
    void start() throws Exception {
        eastRegistry = "http://127.0.0.1:" + FreePorts.take(1).getFirst();
        westRegistry = "http://127.0.0.1:" + FreePorts.take(1).getFirst();
        east = MirrorSide.tidemark(directory.resolve("east"), "http.listener=" + eastRegistry);
        west = MirrorSide.tidemark(directory.resolve("west"), "http.listener=" + westRegistry);
        east.cluster().startAll();
        west.cluster().startAll();
        page = new MirrorsPage(directory, west.cluster(),
                Map.of("east-1", east.cluster(), "west-1", west.cluster()));
    }

    @AfterEach
    void stop() {
        east.close();
        west.close();
    }

    @Test
    void twoClustersChangeRolesTwiceAndEndWithOneHistory() throws Exception {
        loseTheEastInATransaction();
        failOver();
        reverse();
        abortWhileReadOnly();
        failBack();
    }

    private void loseTheEastInATransaction() throws Exception {
        east.create("orders", "a", "b");
        east.run("groups reset billing --topic orders --to 1");
        assertThat(east.run(registration("First", eastRegistry))).contains("with id 1");
        east.begin("orders", "open").close(Duration.ZERO);
        east.create("payments");
        east.begin("payments", "open").close(Duration.ZERO);
        page.run(Section.STANDBY);
        west.await(STATUS, "orders 0 copying 3", "payments 0 copying 1");
        west.await("groups export billing", "\"offset\":1");
        west.await("schemas get --id 1 --registry " + westRegistry, "First");
        assertThat(west.run(1, registration("Early", westRegistry))).contains("mirror");
        assertThat(east.run(1, "mirror reverse standby --yes --from " + west.address()))
                .contains("no promoted copy");

        west.run("mirror pause standby");
        west.await(STATUS, "orders 0 paused");
        east.write("orders", "only", "east");
        east.cluster().process(1).kill();
        west.run("mirror resume standby");
        west.await("cluster status", "degraded Mirror 'standby' cannot fetch");
        assertThat(west.run(1, STATUS)).startsWith("standby: connecting, lag unknown");
    }

    private void failOver() throws Exception {
        assertThat(page.run(Section.FAILOVER)).contains("an unknown number of records",
                "Open transactions are aborted");
        commit(west, "orders", "c");
        west.assertHas("orders", "0:a", "1:b", "4:c");
        assertThat(west.run("consume orders --group billing --isolation read_committed --max 1"))
                .startsWith("b\n");
        assertThat(west.run(registration("Second", westRegistry))).contains("with id 1000001");
        west.create("returns", "r");
    }

    private void reverse() throws Exception {
        east.cluster().start(1);
        assertThat(west.run(1, "mirror reverse standby --yes --from " + west.address()))
                .contains("its former source");
        page.run(Section.REVERSE);
        east.await(STATUS, "orders 0 diverged", "payments 0 copying 2", "_schemas 0 copying",
                "returns 0 copying");
        assertThat(east.run("consume orders --from 3 --until-end --isolation read_uncommitted"))
                .startsWith("only\neast\n");
        assertThatThrownBy(() -> east.write("orders", "stray"))
                .hasCauseInstanceOf(PolicyViolationException.class);

        assertThat(page.run(Section.DISCARD_TAIL)).containsPattern("orders +0 +diverged +3 to 4 +3");
        east.await(STATUS, "orders 0 copying 6");
        east.assertHas("orders", "0:a", "1:b", "4:c");
    }

    /** The east's coordinator still has both transactions. It ends one now, and the other after the promotion. */
    private void abortWhileReadOnly() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", east.address()))) {
            admin.fenceProducers(List.of("payments")).all().get();
        }
        commit(west, "payments", "paid");
        east.assertHas("payments", "2:paid");
    }

    private void failBack() throws Exception {
        page.run(Section.FAIL_BACK);
        assertThat(east.run("consume orders --group billing --isolation read_committed --max 1"))
                .startsWith("c\n");
        assertThat(east.run(registration("Third", eastRegistry))).contains("with id 1000002");
        east.write("returns", "s");
        commit(east, "orders", "d");

        west.await("consume orders --isolation read_committed --until-end", "^a\nb\nc\nd\n$");
        west.await("schemas get --id 1000002 --registry " + westRegistry, "Third");
        west.assertHas("returns", "0:r", "1:s");
        west.run(STATUS + " --wait 60s");
        assertThat(EqualBatches.await(east.cluster().logDirectory(1), west.cluster().logDirectory(1),
                new TopicPartition("orders", 0), 8, false)).isEqualTo(7);
    }

    private static void commit(MirrorSide side, String topic, String value) throws Exception {
        try (KafkaProducer<String, String> producer = side.begin(topic, value)) {
            producer.commitTransaction();
        }
    }

    private String registration(String name, String registry) throws IOException {
        Path file = Files.writeString(directory.resolve(name + ".avsc"),
                "{\"type\":\"record\",\"name\":\"" + name + "\",\"fields\":[]}");
        return "schemas register " + name + " " + file + " --registry " + registry;
    }
}
