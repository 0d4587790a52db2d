package io.tidemark.broker.node;

import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.LogKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the dynamic value of a key in the log directories, since a broker recovers its logs before it has any metadata.
 * Owned by the shard that applies the metadata.
 */
final class StoredRecoverySetting implements BrokerService {
    private static final Logger LOG = LoggerFactory.getLogger(StoredRecoverySetting.class);
    private static final int MAX_BYTES = 16;

    /** Limits a dynamic value: a broker that cannot start its threads would never learn of a corrected one. */
    static final int MAX_DYNAMIC_THREADS = 64;

    /** The keys that a recovery needs, with the names of their files. */
    private static final Map<ConfigKey<Integer>, String> FILE_NAMES = Map.of(
            LogKeys.PRODUCER_ID_EXPIRATION_MS, ".tidemark_producer_expiration",
            LogKeys.NUM_RECOVERY_THREADS_PER_DATA_DIR, ".tidemark_recovery_threads");

    private final ConfigKey<Integer> key;
    private final List<AtomicFile> files;
    private final Shard shard;
    private final Executor io;
    private final Supplier<DynamicBrokerConfig> newest;
    private Optional<Integer> stored = Optional.empty();
    private boolean isStoredKnown;
    private boolean isWriting;

    private StoredRecoverySetting(ConfigKey<Integer> key, NodeConfig config, Disk disk, Shard shard,
            Executor io,
            Supplier<DynamicBrokerConfig> newest) {
        this.key = key;
        this.files = files(key, config, disk);
        this.shard = shard;
        this.io = io;
        this.newest = newest;
    }

    /** Returns a service for each key that a recovery needs. */
    static List<StoredRecoverySetting> all(NodeConfig config, Disk disk, Shard shard, Executor io,
            Supplier<DynamicBrokerConfig> newest) {
        return FILE_NAMES.keySet().stream().sorted(Comparator.comparing(ConfigKey::name))
                .map(key -> new StoredRecoverySetting(key, config, disk, shard, io, newest)).toList();
    }

    private static List<AtomicFile> files(ConfigKey<Integer> key, NodeConfig config, Disk disk) {
        String name = Objects.requireNonNull(FILE_NAMES.get(key));
        return config.logDirs().stream().map(each -> new AtomicFile(disk, each.resolve(name))).toList();
    }

    /** Returns the time after which the recovery keeps a producer out of the heap. Blocks. */
    static int producerExpirationMs(NodeConfig config, Disk disk) {
        return lastValue(LogKeys.PRODUCER_ID_EXPIRATION_MS, config, disk);
    }

    /** Returns the number of threads that recover one directory. Blocks. */
    static int recoveryThreads(NodeConfig config, Disk disk) {
        ConfigKey<Integer> key = LogKeys.NUM_RECOVERY_THREADS_PER_DATA_DIR;
        return Math.min(lastValue(key, config, disk), Math.max(config.get(key), MAX_DYNAMIC_THREADS));
    }

    /** Returns the value that was in force before the start; the greatest if the directories differ. Blocks. */
    private static int lastValue(ConfigKey<Integer> key, NodeConfig config, Disk disk) {
        int greatest = 0;
        for (AtomicFile file : files(key, config, disk)) {
            try {
                String text = file.readText(MAX_BYTES);
                if (text != null)
                    greatest = Math.max(greatest, Integer.parseInt(text.strip()));
            } catch (IOException | CorruptStateFileException | NumberFormatException e) {
                LOG.warn("Failed to read {}: {}", file.path(), e.toString());
            }
        }
        return greatest == 0 ? config.get(key) : greatest;
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        storeIfChanged();
    }

    /** If the I/O threads are busy, the next change of the metadata tries again. */
    void storeIfChanged() {
        Optional<Integer> value = newest.get().dynamicValue(key);
        if (isWriting || (isStoredKnown && value.equals(stored)))
            return;
        isWriting = true;
        try {
            io.execute(() -> {
                files.forEach(file -> write(file, value));
                shard.dispatch(() -> onStored(value), () -> {});
            });
        } catch (RejectedExecutionException busy) {
            isWriting = false;
        }
    }

    private void onStored(Optional<Integer> value) {
        stored = value;
        isStoredKnown = true;
        isWriting = false;
        storeIfChanged();
    }

    private static void write(AtomicFile file, Optional<Integer> value) {
        try {
            if (value.isPresent())
                file.write(value.get() + "\n");
            else
                file.delete();
        } catch (IOException e) {
            LOG.warn("Failed to write {}: {}", file.path(), e.toString());
        }
    }
}
