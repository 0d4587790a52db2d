package io.tidemark.deploy.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.system.OsDisk;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BitnamiStorageTest {
    @TempDir
    Path directory;

    @Test
    void theClusterIdAppliesOnlyToANewNode() throws Exception {
        prepare(1, "first");
        prepare(1, "second");
        assertThat(directory.resolve("meta.properties")).content().contains("cluster.id=first");
    }

    @Test
    void dataUnderTheDefaultIdIsRefusedWithTheWayToKeepIt() throws Exception {
        prepare(1, "random");
        assertThatThrownBy(() -> prepare(0, "chosen")).hasMessageContaining("set KAFKA_CFG_NODE_ID=1");
    }

    /** Clusters with that variable have another id, which their new nodes must get as well. */
    @Test
    void theClusterIdStaysUnreadBesideTheVariablesOfOtherImages() {
        assertThat(new BitnamiVariables(Map.of("KAFKA_CLUSTER_ID", "c", "KAFKA_NODE_ID", "1")).clusterId())
                .isEmpty();
    }

    private void prepare(int nodeId, String clusterId) throws Exception {
        NodeConfig config = new ConfigLoader(OsDisk.INSTANCE, directory)
                .parse(StandardCharsets.UTF_8.encode("node.id=" + nodeId + "\nlog.dirs=" + directory))
                .config();
        BitnamiVariables variables = new BitnamiVariables(
                Map.of("KAFKA_CFG_NODE_ID", "" + nodeId, "KAFKA_KRAFT_CLUSTER_ID", clusterId));
        new BitnamiStorage(config, variables.clusterId()).prepare();
    }
}
