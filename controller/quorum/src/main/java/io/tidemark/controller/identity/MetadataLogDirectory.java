package io.tidemark.controller.identity;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Randomness;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.DurableDirectory;
import io.tidemark.replication.directory.MetaProperties;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parent directory of the metadata log, with its own {@code meta.properties}. Kafka's {@code add-controller} reads
 * a voter's directory id from that file, so it must agree with the {@link VoterFile} beside the log, which is
 * authoritative:
 *
 * <ul>
 *   <li>Where the node's broker keeps partitions in the directory, the file is the broker's. It gets the voter's id,
 *       and keeps its previous one as a former id, since the metadata may refer to the directories of replicas by it.
 *   <li>Otherwise the controller writes the file, once it knows its cluster, and marks it as a copy. A copy without a
 *       {@link VoterFile} is ignored: its log is lost.
 * </ul>
 *
 * <p>Used by the thread that starts the node, and then by one task at a time.
 */
public final class MetadataLogDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataLogDirectory.class);

    private final Disk disk;
    private final Path path;

    /** The broker's log directories; empty when the node has no broker. */
    private final List<Path> brokerDirectories;

    MetadataLogDirectory(Disk disk, Path path, List<Path> brokerDirectories) {
        this.disk = disk;
        this.path = path;
        this.brokerDirectories = List.copyOf(brokerDirectories);
    }

    /** Returns the directory that a node's configuration names. */
    public static MetadataLogDirectory of(NodeConfig config, Disk disk) {
        boolean hasBroker = config.roles().contains(NodeConfig.Role.BROKER);
        return new MetadataLogDirectory(disk, config.metadataLogDir(),
                hasBroker ? config.logDirs() : List.of());
    }

    /**
     * The id of the cluster, in case this node becomes its first active controller: the one for which the directory
     * was formatted, or a new one. Blocks.
     *
     * @throws IdentityRefused when the directory belongs to another node, or its file is damaged
     */
    public String clusterIdToForm(int nodeId, Randomness randomness) throws IOException, IdentityRefused {
        MetaProperties found = read();
        if (found != null && found.nodeId() != nodeId)
            throw new IdentityRefused("The directory " + path + " belongs to node " + found.nodeId()
                    + ", not to node " + nodeId + ": correct node.id, log.dirs or metadata.log.dir.");
        return found != null && !found.isCopy() ? found.clusterId()
                : new Uuid(randomness.nextLong(), randomness.nextLong()).toString();
    }

    /** The cluster for which this directory, or else one of the broker's, was formatted; null if none was. Blocks. */
    public @Nullable String formattedClusterId() {
        for (Path each : Stream.concat(Stream.of(path), brokerDirectories.stream()).toList()) {
            try {
                MetaProperties found = MetaProperties.read(disk, each);
                if (found != null && !found.isCopy())
                    return found.clusterId();
            } catch (IOException | CorruptStateFileException e) {
                LOG.debug("Failed to read the cluster id of {}; its owner will report the cause: {}", each,
                        e.toString());
            }
        }
        return null;
    }

    private @Nullable MetaProperties read() throws IOException, IdentityRefused {
        try {
            return MetaProperties.read(disk, path);
        } catch (CorruptStateFileException e) {
            throw new IdentityRefused("Failed to identify the directory " + path + ": " + e.getMessage()
                    + ". Restore that file.");
        }
    }

    /** Gives the directory the voter's id, and makes sure that no other directory of the node has it. Blocks. */
    public void align(VoterFile voter, Randomness randomness) throws IOException, IdentityRefused {
        for (Path each : brokerDirectories) {
            if (!isSame(each))
                replaceId(each, voter.directoryId(), randomness);
        }
        MetaProperties found = read();
        if (found != null && found.isCopy() && isBrokerDirectory()) {
            disk.delete(path.resolve(MetaProperties.FILE_NAME));
        } else if (found != null && !found.isCopy()) {
            if (!voter.directoryId().equals(found.directoryId()))
                found.withDirectoryId(voter.directoryId()).write(disk, path);
        } else if (!voter.clusterId().isEmpty()) {
            copy(voter, voter.clusterId());
        }
    }

    /**
     * Gives another directory a new id if it has the voter's: a metadata log that was moved has taken its id along.
     */
    private void replaceId(Path other, Uuid id, Randomness randomness) {
        try {
            MetaProperties found = MetaProperties.read(disk, other);
            if (found != null && id.equals(found.directoryId()))
                found.withDirectoryId(VoterFile.newId(randomness)).write(disk, other);
        } catch (IOException | CorruptStateFileException e) {
            LOG.debug("Left the id of {} unchanged; the broker will report the cause: {}", other,
                    e.toString());
        }
    }

    /**
     * Writes the voter's identity with its cluster id into the directory, unless the directory is a broker's. Blocks.
     */
    public void copy(VoterFile voter, String clusterId) throws IOException {
        if (isBrokerDirectory())
            return;
        try {
            MetaProperties found = MetaProperties.read(disk, path);
            MetaProperties copy = new MetaProperties(voter.nodeId(), clusterId, voter.directoryId(),
                    List.of(), true);
            if ((found != null && !found.isCopy()) || copy.equals(found))
                return;
            DurableDirectory.create(disk, path);
            copy.write(disk, path);
        } catch (CorruptStateFileException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private boolean isBrokerDirectory() {
        return brokerDirectories.stream().anyMatch(this::isSame);
    }

    private boolean isSame(Path other) {
        return other.normalize().equals(path.normalize());
    }
}
