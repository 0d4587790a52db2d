package io.tidemark.broker.node;

import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.LogKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a {@code producer.id.expiration.ms} that was set at run time in the log directories. A broker recovers its logs
 * before it has any metadata, and may need the value then to keep expired producers out of its heap. Owned by the shard
 * that applies the metadata.
 */
final class StoredProducerExpiration implements BrokerService {
    private static final Logger LOG = LoggerFactory.getLogger(StoredProducerExpiration.class);
    private static final String FILE_NAME = ".tidemark_producer_expiration";
    private static final int MAX_BYTES = 16;

    private final List<AtomicFile> files;
    private final Shard shard;
    private final Executor io;
    private final Supplier<DynamicBrokerConfig> newest;
    private Optional<Integer> stored = Optional.empty();
    private boolean isStoredKnown;
    private boolean isWriting;

    StoredProducerExpiration(NodeConfig config, Disk disk, Shard shard, Executor io,
            Supplier<DynamicBrokerConfig> newest) {
        this.files = files(config, disk);
        this.shard = shard;
        this.io = io;
        this.newest = newest;
    }

    private static List<AtomicFile> files(NodeConfig config, Disk disk) {
        return config.logDirs().stream().map(each -> new AtomicFile(disk, each.resolve(FILE_NAME))).toList();
    }

    /** Returns the value that was in force before the start; the longest if the directories differ. Blocks. */
    static int readMs(NodeConfig config, Disk disk) {
        int longestMs = 0;
        for (AtomicFile file : files(config, disk)) {
            try {
                String text = file.readText(MAX_BYTES);
                if (text != null)
                    longestMs = Math.max(longestMs, Integer.parseInt(text.strip()));
            } catch (IOException | CorruptStateFileException | NumberFormatException e) {
                LOG.warn("Failed to read {}: {}", file.path(), e.toString());
            }
        }
        Map<String, String> dynamic = longestMs == 0 ? Map.of()
                : Map.of(LogKeys.PRODUCER_ID_EXPIRATION_MS.name(), Integer.toString(longestMs));
        return new DynamicBrokerConfig(config, dynamic, Map.of())
                .currentValue(LogKeys.PRODUCER_ID_EXPIRATION_MS);
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        storeIfChanged();
    }

    /** If the I/O threads are busy, the next change of the metadata tries again. */
    void storeIfChanged() {
        Optional<Integer> value = newest.get().dynamicValue(LogKeys.PRODUCER_ID_EXPIRATION_MS);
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
