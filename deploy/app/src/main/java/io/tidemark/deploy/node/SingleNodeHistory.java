package io.tidemark.deploy.node;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.ConfigSource;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.LogKeys;
import io.tidemark.common.system.IoReason;
import io.tidemark.deploy.storage.KafkaStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node whose file makes it the only voter from forming a second cluster at the address of its first. That
 * happens when it starts empty: after the file has lost its {@code log.dirs}, or after the node has lost its disk while
 * further voters have joined. The {@link StateFolder} therefore has the node's directory and number of voters for each
 * such file. Used by one thread; blocks.
 */
final class SingleNodeHistory {
    private static final String KIND = "node";
    private static final String FILE = "file";
    private static final String DIRECTORY = "directory";
    private static final String VOTERS = "voters";

    private static final Logger LOG = LoggerFactory.getLogger(SingleNodeHistory.class);

    private final StateFolder folder;
    private final Path file;
    private final NodeConfig config;
    private final Path entry;
    private int recordedVoters;

    /** @param file the node's, with the overrides of the command line */
    SingleNodeHistory(StateFolder folder, Path file, Map<String, String> overrides, NodeConfig config) {
        this.folder = folder;
        this.file = file.toAbsolutePath().normalize();
        this.config = config;
        entry = folder.fileOf(KIND, String.join("\n", this.file.toString(), "" + config.nodeId(),
                overrides.getOrDefault(LogKeys.LOG_DIRS.name(), ""),
                overrides.getOrDefault(LogKeys.LOG_DIR.name(), "")));
    }

    /** Returns whether the node forms a cluster by itself when it starts empty. */
    boolean applies() {
        return config.voters().size() == 1 && config.voters().getFirst().nodeId() == config.nodeId();
    }

    void check() throws ConfigException {
        if (!applies() || KafkaStorage.directories(config).stream().anyMatch(KafkaStorage::hasData))
            return;
        Properties last;
        try {
            last = StateFolder.read(entry);
        } catch (IOException e) {
            LOG.warn("Failed to read {}: {}", entry, IoReason.of(e));
            return;
        }
        String directory = last.getProperty(DIRECTORY);
        if (directory == null)
            return;
        if (!namesDirectories() && KafkaStorage.hasData(Path.of(directory)))
            throw refusal("its data is in " + directory + ". Set log.dirs");
        if (!last.getProperty(VOTERS, "1").equals("1"))
            throw refusal("its cluster has other voters. Name them in controller.quorum.bootstrap.servers,"
                    + " in place of any controller.quorum.voters");
    }

    private boolean namesDirectories() {
        return config.source(LogKeys.LOG_DIRS) != ConfigSource.DEFAULT_CONFIG
                || config.source(LogKeys.LOG_DIR) != ConfigSource.DEFAULT_CONFIG;
    }

    private ConfigException refusal(String reasonAndRemedy) {
        return new ConfigException(
                List.of("The node is empty and would form a new cluster, but " + reasonAndRemedy
                        + ". To form a new cluster, delete " + entry + "."));
    }

    /** Called repeatedly while the node serves. */
    void record(int voters) {
        if (voters == recordedVoters)
            return;
        recordedVoters = voters;
        try {
            folder.forget(KIND, each -> Files.notExists(Path.of(each.getProperty(FILE, "/"))));
            folder.write(entry, Map.of(FILE, file.toString(), VOTERS, "" + voters, DIRECTORY,
                    config.metadataLogDir().toAbsolutePath().toString()));
        } catch (IOException e) {
            if (voters > 1)
                LOG.warn(
                        "Failed to write {}: {}. Name the other voters in controller.quorum.bootstrap.servers,"
                                + " or this node would form a new cluster if it lost its disk",
                        entry, IoReason.of(e));
        }
    }
}
