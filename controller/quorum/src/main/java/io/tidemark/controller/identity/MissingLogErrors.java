package io.tidemark.controller.identity;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.LogKeys;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.MetaProperties;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/**
 * Creates the messages for an operator whose controller has lost its metadata log. In most cases the data are intact
 * and the node looks for them in the wrong place: so the messages begin with that place, and suggest removing the
 * voter only as the last resort.
 */
public final class MissingLogErrors {
    private final int nodeId;
    private final Path directory;
    private final String configured;
    private final Optional<Path> elsewhere;

    private MissingLogErrors(int nodeId, Path directory, String configured, Optional<Path> elsewhere) {
        this.nodeId = nodeId;
        this.directory = directory;
        this.configured = configured;
        this.elsewhere = elsewhere;
    }

    /**
     * Searches the other log directories of a node for its metadata log. Blocks.
     *
     * @param directory the directory in which the log is missing
     */
    public static MissingLogErrors of(NodeConfig config, Disk disk, Path directory) {
        String configured = config.get(QuorumKeys.METADATA_LOG_DIR)
                .orElseGet(() -> config.get(LogKeys.LOG_DIRS).getFirst());
        Optional<Path> elsewhere = config.logDirs().stream()
                .filter(each -> !each.equals(config.metadataLogDir())
                        && holdsLogOf(config.nodeId(), disk, each.resolve(directory.getFileName())))
                .findFirst();
        return new MissingLogErrors(config.nodeId(), directory, configured, elsewhere);
    }

    private static boolean holdsLogOf(int nodeId, Disk disk, Path directory) {
        try {
            if (!disk.exists(directory) || !VoterFile.hasLog(disk, directory))
                return false;
            MetaProperties found = MetaProperties.read(disk, directory);
            return found != null && found.nodeId() == nodeId;
        } catch (IOException | CorruptStateFileException unreadable) {
            return false;
        }
    }

    /** For a voter that the cluster knows by another directory. */
    public IdentityRefused ofVoter(Uuid known) {
        return new IdentityRefused(
                "%s is empty, but the cluster knows controller %d by the metadata log in the"
                        .formatted(directory, nodeId) + " directory with the id " + known + ". "
                        + whereToLook()
                        + " Only if that log is gone for good: Remove voter " + nodeId + " with directory "
                        + known
                        + " from the quorum, start the node, and add it again. That needs a majority of the voters. "
                        + QuorumRecovery.ADVICE);
    }

    /** For a node that would form a new cluster although there are partitions of an existing one. */
    public IdentityRefused ofPartitions(Path partitions) {
        return new IdentityRefused(
                "%s is empty. There are partitions in %s, but the metadata log that knows them"
                        .formatted(directory, partitions) + " is gone. "
                        + (elsewhere.isEmpty() && partitions.equals(directory.getParent()) ? "Restore it."
                                : whereToLook())
                        + " " + QuorumRecovery.ADVICE
                        + " To start a new cluster instead, give the node an empty log directory.");
    }

    /**
     * For a node that would form a new cluster although its log is in another of its directories; empty if it is not.
     */
    public Optional<IdentityRefused> ofLogElsewhere() {
        return elsewhere.map(_ -> new IdentityRefused(directory + " is empty. " + whereToLook()));
    }

    private String whereToLook() {
        if (elsewhere.isPresent())
            return "There is a metadata log of this node in %s: set metadata.log.dir to that directory, or move %s."
                    .formatted(elsewhere.get(), directory.getFileName());
        if (Path.of(configured).isAbsolute())
            return "Check that its disk is mounted, and that the node's file names the same directory as before.";
        return ("The node's file has the relative path %s, which is resolved against the working"
                + " directory, now %s: start it where it")
                .formatted(configured, Path.of("").toAbsolutePath())
                + " was started before, or write the absolute path.";
    }
}
