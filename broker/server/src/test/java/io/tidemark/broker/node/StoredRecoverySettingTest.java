package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.system.OsDisk;
import io.tidemark.sim.SimulatedScheduler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredRecoverySettingTest {
    private static final String EXPIRATION = "producer.id.expiration.ms";
    private static final String THREADS = "num.recovery.threads.per.data.dir";

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private Map<String, String> dynamic = Map.of();
    private NodeConfig config;
    private List<StoredRecoverySetting> stored;

    @BeforeEach
    void start(@TempDir Path root) throws Exception {
        Path file = Files.write(root.resolve("server.properties"),
                List.of("log.dirs=" + root, EXPIRATION + "=5000"));
        config = new ConfigLoader(OsDisk.INSTANCE, root).load(file).config();
        stored = StoredRecoverySetting.all(config, OsDisk.INSTANCE, scheduler.shard("first"), Runnable::run,
                () -> new DynamicBrokerConfig(config, Map.of(), dynamic));
    }

    @Test
    void theNextStartFindsTheValuesThatWereInForce() {
        assertThat(atNextStart()).containsExactly(5_000, 2);
        set(Map.of(EXPIRATION, "9000"));
        set(Map.of(EXPIRATION, "1000", THREADS, "4"));
        assertThat(atNextStart()).containsExactly(1_000, 4);
        set(Map.of());
        assertThat(atNextStart()).containsExactly(5_000, 2);
    }

    @Test
    void aDynamicNumberOfThreadsIsLimited() {
        set(Map.of(THREADS, "2000000000"));
        assertThat(atNextStart()).endsWith(StoredRecoverySetting.MAX_DYNAMIC_THREADS);
    }

    private void set(Map<String, String> values) {
        dynamic = values;
        stored.forEach(StoredRecoverySetting::storeIfChanged);
    }

    private List<Integer> atNextStart() {
        scheduler.runUntilIdle(100);
        return List.of(StoredRecoverySetting.producerExpirationMs(config, OsDisk.INSTANCE),
                StoredRecoverySetting.recoveryThreads(config, OsDisk.INSTANCE));
    }
}
