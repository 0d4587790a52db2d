package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.system.OsDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StaticConfigMismatchTest {
    @TempDir
    Path directory;

    @Test
    void ineffectiveMinimumInTheFileIsReported() throws Exception {
        NodeConfig withMinimumOne = config("min.insync.replicas=1");
        assertThat(StaticConfigMismatch.describe(withMinimumOne, ClusterImage.EMPTY)).get().asString()
                .contains("min.insync.replicas=1", "half");
        assertThat(StaticConfigMismatch.describe(withMinimumOne, withMinimum("2"))).get().asString()
                .contains("the cluster uses 2");
        assertThat(StaticConfigMismatch.describe(withMinimumOne, withMinimum("1"))).isEmpty();
        assertThat(StaticConfigMismatch.describe(config(""), withMinimum("2"))).isEmpty();
    }

    private static ClusterImage withMinimum(String value) {
        return ClusterImage.EMPTY.replay(Events.config(ConfigResourceType.CLUSTER_DEFAULT, "",
                Map.of("min.insync.replicas", value)));
    }

    private NodeConfig config(String line) throws Exception {
        Path file = directory.resolve("server.properties");
        Files.writeString(file, line);
        return new ConfigLoader(OsDisk.INSTANCE, directory).load(file).config();
    }
}
