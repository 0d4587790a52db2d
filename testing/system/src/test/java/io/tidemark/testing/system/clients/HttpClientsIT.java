package io.tidemark.testing.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.install.NotInstalled;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/**
 * Tests curl, npm's eventsource and a client generated from the OpenAPI file on three nodes behind a round-robin proxy, with
 * kcat on the other side. Skipped where they cannot be installed.
 */
class HttpClientsIT {
    private static final Path DISTRIBUTION = Path.of(System.getProperty("tidemark.home", ""));
    private static final int NODES = 3;

    @TempDir
    Path directory;

    @Test
    void eachClientWorksWhicheverNodeGetsItsRequest() throws Exception {
        ForeignClients clients = ForeignClients.ofBuild();
        try {
            exchange(clients.httpClients(), clients.kcat());
        } catch (NotInstalled reason) {
            throw new TestAbortedException(reason.getMessage());
        }
    }

    private void exchange(Command program, Command kcat) throws Exception {
        List<Integer> ports = FreePorts.take(NODES);
        try (ServerCluster cluster = TidemarkCluster.create(directory,
                node -> directory.resolve("data-" + node),
                DISTRIBUTION.resolve("bin/tidemark"), NODES,
                node -> TidemarkCluster.PATIENT + TidemarkCluster.FEW_PARTITIONS
                        + "http.records.enable=true\nhttp.listener=http://127.0.0.1:" + ports.get(node - 1)
                        + "\n")) {
            cluster.startAll();
            run(cluster, "topics", "create", "jobs", "--partitions", "3");
            run(cluster, "configs", "set", "--group", "jobs", "share.auto.offset.reset=earliest");
            Command onTopic = kcat.with("-b", cluster.bootstrapServers(), "-t", "jobs");
            onTopic.with("-P", "-p", "0").output("native\n");

            program.with("jobs").with(ports.stream().map(String::valueOf).toList()).output();

            assertThat(onTopic.with("-C", "-e", "-q", "-f", "%p %k=%s\\n").output().lines())
                    .containsExactlyInAnyOrder(
                            "0 =native", "0 =12345678901234567890.10", "0 =while away", "1 v3=one",
                            "2 v3=two");
        }
    }

    private static void run(ServerCluster cluster, String... words) {
        Command.Ended ended = InProcessCommand.execute(cluster, words);
        assertThat(ended.exitCode()).as("%s: %s", String.join(" ", words), ended).isZero();
    }
}
