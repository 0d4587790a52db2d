package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.OsDisk;
import io.tidemark.common.port.Shard;
import io.tidemark.sim.SimulatedScheduler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredProducerExpirationTest {
    private static final String KEY = "producer.id.expiration.ms";

    @TempDir
    Path root;

    @Test
    void theNextStartFindsTheValueThatWasInForce() throws Exception {
        Path file = Files.write(root.resolve("server.properties"),
                List.of("process.roles=broker", "node.id=1", "listeners=PLAINTEXT://127.0.0.1:0",
                        "controller.quorum.voters=9@127.0.0.1:9", "controller.listener.names=CONTROLLER",
                        "log.dirs=" + root, KEY + "=5000"));
        NodeConfig config = new ConfigLoader(OsDisk.INSTANCE, root).load(file).config();
        SimulatedScheduler scheduler = new SimulatedScheduler(1);
        Shard shard = scheduler.shard("first");
        Map<String, String> dynamic = new HashMap<>();
        var stored = new StoredProducerExpiration(config, OsDisk.INSTANCE, shard, Runnable::run,
                () -> new DynamicBrokerConfig(config, Map.of(), dynamic));
        assertThat(StoredProducerExpiration.readMs(config, OsDisk.INSTANCE)).isEqualTo(5_000);

        for (String value : List.of("9000", "1000")) {
            dynamic.put(KEY, value);
            stored.storeIfChanged();
        }
        scheduler.runUntilIdle(100);
        assertThat(StoredProducerExpiration.readMs(config, OsDisk.INSTANCE)).isEqualTo(1_000);

        dynamic.clear();
        stored.storeIfChanged();
        assertThat(StoredProducerExpiration.readMs(config, OsDisk.INSTANCE)).isEqualTo(5_000);
    }
}
