package io.tidemark.deploy.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.system.SystemRandomness;
import io.tidemark.sim.SeededRandomness;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which ports a quickstart takes, and which files its end deletes. */
class LocalClusterTest {
    @TempDir
    Path temporary;

    @Test
    void theFilesOfAClusterThatIsKeptOutliveTheShutdownHook() throws Exception {
        LocalCluster cluster = create();
        cluster.release();

        cluster.removeNow();
        cluster.remove();

        assertThat(cluster.directory().resolve("node-1")).isNotEmptyDirectory();
    }

    @Test
    void thePrintedCommandRemovesOnlyItsDirectory() throws Exception {
        LocalCluster cluster = create();
        StringWriter out = new StringWriter();

        ClusterInstructions.print(cluster, new PrintWriter(out));

        assertThat(out.toString()).endsWith("rm -r '" + cluster.directory() + "'\n");
    }

    @Test
    void filesThatItHasNotCreatedStayThoughALinkLeadsToThem() throws Exception {
        Path other = Files.createDirectory(temporary.resolve("other"));
        Path records = Files.writeString(other.resolve("records"), "kept");
        LocalCluster cluster = create();
        Files.createSymbolicLink(cluster.directory().resolve("link"), other);

        cluster.remove();

        assertThat(cluster.directory()).doesNotExist();
        assertThat(records).hasContent("kept");
    }

    @Test
    void theRegistryTakesItsPreferredPortOnlyIfThatIsFreeAndUnclaimed() throws Exception {
        LocalCluster cluster = create();
        String random = cluster.node(1).registryUrl();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            cluster.preferRegistryPort(taken.getLocalPort());
        }
        assertThat(cluster.node(1).registryUrl()).isEqualTo(random);

        int free = LoopbackPorts.take(1, SystemRandomness.INSTANCE).getFirst();
        cluster.preferRegistryPort(free);
        assertThat(cluster.directory().resolve("node-1/server.properties")).content()
                .containsOnlyOnce("http.listener=").contains("http.listener=http://127.0.0.1:" + free);
        assertThat(LoopbackPorts.tryClaim(free)).isFalse();
    }

    private LocalCluster create() throws Exception {
        return LocalCluster.create(Files.createDirectory(temporary.resolve("my cluster")),
                temporary.resolve("launcher"), 1, new SeededRandomness(1));
    }
}
