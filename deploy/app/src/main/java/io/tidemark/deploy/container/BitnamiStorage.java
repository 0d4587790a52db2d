package io.tidemark.deploy.container;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.system.OsDisk;
import io.tidemark.deploy.storage.KafkaStorage;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.MetaProperties;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the ids in Bitnami's variables to a node's directories. Release 1.0.0 ignored these variables, so its data
 * belongs to node 1 of a cluster with a random id.
 */
record BitnamiStorage(NodeConfig config, Optional<String> clusterId) {
    private static final int DEFAULT_NODE_ID = 1;
    private static final Logger LOG = LoggerFactory.getLogger(BitnamiStorage.class);

    /** Formats the directories of a new node. A node that has data keeps its cluster id, as in Bitnami's image. */
    void prepare() throws CommandException {
        List<Path> used = KafkaStorage.directories(config).stream().filter(KafkaStorage::hasData).toList();
        if (used.isEmpty() && clusterId.isPresent())
            KafkaStorage.formatNew(config, clusterId.get());
        for (Path directory : used) {
            MetaProperties stored = identityOf(directory);
            if (stored != null)
                check(directory, stored);
        }
    }

    private void check(Path directory, MetaProperties stored) throws CommandException {
        if (stored.nodeId() == DEFAULT_NODE_ID && config.nodeId() != DEFAULT_NODE_ID)
            throw new CommandException(
                    ("%s has the data of node 1, but this is node %d. Release 1.0.0 ignored"
                            + " KAFKA_CFG_NODE_ID, and ran each container as a cluster of its own. To keep such data, set"
                            + " KAFKA_CFG_NODE_ID=1 and remove KAFKA_CFG_CONTROLLER_QUORUM_VOTERS. Otherwise give the node"
                            + " another volume").formatted(directory, config.nodeId()));
        if (clusterId.isPresent() && !clusterId.get().equals(stored.clusterId()))
            LOG.warn(
                    "{} belongs to cluster {}, but the variables name cluster {}. Correct them before you add a node.",
                    directory, stored.clusterId(), clusterId.get());
    }

    private static @Nullable MetaProperties identityOf(Path directory) {
        try {
            return MetaProperties.read(OsDisk.INSTANCE, directory);
        } catch (IOException | CorruptStateFileException e) {
            return null; // The node reports that, and may start with its other directories.
        }
    }
}
