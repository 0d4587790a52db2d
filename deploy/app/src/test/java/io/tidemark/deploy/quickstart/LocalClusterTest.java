package io.tidemark.deploy.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SeededRandomness;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which files the end of a quickstart deletes. */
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
    void filesThatItHasNotCreatedStayThoughALinkLeadsToThem() throws Exception {
        Path other = Files.createDirectory(temporary.resolve("other"));
        Path records = Files.writeString(other.resolve("records"), "kept");
        LocalCluster cluster = create();
        Files.createSymbolicLink(cluster.directory().resolve("link"), other);

        cluster.remove();

        assertThat(cluster.directory()).doesNotExist();
        assertThat(records).hasContent("kept");
    }

    private LocalCluster create() throws Exception {
        return LocalCluster.create(Files.createDirectory(temporary.resolve("cluster")),
                temporary.resolve("launcher"), 1, new SeededRandomness(1));
    }
}
