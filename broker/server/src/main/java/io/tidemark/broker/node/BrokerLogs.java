package io.tidemark.broker.node;

import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.LogKeys;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.directory.MetaProperties;
import io.tidemark.replication.inspect.IoReason;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.segment.LogEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Identifies and opens the log directories of a node. */
final class BrokerLogs {
    private BrokerLogs() {}

    /** Returns the cluster id in the log directories, or an empty one if none of them has been used yet. */
    static String clusterId(NodeConfig config, NodeEnvironment environment) throws NodeStartException {
        for (Path directory : config.logDirs()) {
            try {
                MetaProperties known = MetaProperties.read(environment.disk(), directory);
                if (known != null)
                    return known.clusterId();
            } catch (IOException | CorruptStateFileException e) {
                throw new NodeStartException(
                        "Failed to identify the log directory %s: %s".formatted(directory,
                                e instanceof IOException io ? IoReason.of(io) : e.getMessage()),
                        e);
            }
        }
        return "";
    }

    /** @param shards how many shards own the partitions */
    static LogStore open(NodeConfig config, NodeEnvironment environment, int shards, String clusterId)
            throws NodeStartException {
        List<LogEnvironment> owners = Stream.generate(() -> ofShard(environment)).limit(shards).toList();
        LogStore.Setup setup = new LogStore.Setup(environment.disk(), environment.clock(),
                environment.randomness(), environment.faults(),
                partition -> owners.get(ReplicaHost.shardOf(partition, owners.size())),
                _ -> LogConfig.DEFAULT, config.get(LogKeys.NUM_RECOVERY_THREADS_PER_DATA_DIR),
                environment.stop());
        try {
            return LogStore.open(setup, config.logDirs(), config.nodeId(), clusterId);
        } catch (LogDirectoryRefusedException e) {
            throw new NodeStartException(Stream.concat(Stream.of(String.valueOf(e.getMessage())),
                    Stream.of(e.getSuppressed())
                            .map(each -> each instanceof IOException io ? IoReason.of(io) + "."
                                    : each.toString()))
                    .collect(Collectors.joining(" ")), e);
        }
    }

    private static LogEnvironment ofShard(NodeEnvironment environment) {
        return new LogEnvironment(environment.disk(), environment.clock(), environment.randomness(),
                environment.faults(), LogEnvironment.DEFAULT_MAX_OPEN_SEGMENTS);
    }
}
