package io.tidemark.deploy.storage;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Randomness;
import io.tidemark.controller.identity.VoterFile;
import io.tidemark.controller.storage.SegmentLogStorage;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.DurableDirectory;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.MetaProperties;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@code meta.properties} into new log directories, as the node would at its first start. The first active
 * controller of a new cluster takes the cluster id from there.
 */
record DirectoryFormatter(Disk disk, Randomness randomness, int nodeId, String clusterId) {
    /**
     * Returns the directories that are not formatted. Checks all of them, so that either all are formatted or none.
     *
     * @param ignoreFormatted whether directories may be formatted already, for this node and cluster
     */
    List<Path> unformatted(List<Path> directories, boolean ignoreFormatted)
            throws IOException, CommandException {
        List<Path> unformatted = new ArrayList<>();
        for (Path directory : directories) {
            MetaProperties found = read(directory);
            if (found == null) {
                refuseData(directory);
                unformatted.add(directory);
            } else if (!found.clusterId().equals(clusterId) || found.nodeId() != nodeId) {
                throw new CommandException(
                        "The log directory " + directory + " belongs to node " + found.nodeId()
                                + " of cluster " + found.clusterId()
                                + "; correct log.dirs, node.id or the cluster id (CLUSTER_ID in a container), or give the node another directory");
            } else if (!ignoreFormatted) {
                throw new CommandException("The log directory " + directory
                        + " is already formatted; --ignore-formatted leaves it as it is and formats the others");
            }
        }
        return unformatted;
    }

    private @Nullable MetaProperties read(Path directory) throws IOException, CommandException {
        try {
            return MetaProperties.read(disk, directory);
        } catch (CorruptStateFileException e) {
            throw new CommandException(
                    "The log directory " + directory + " cannot be identified: " + e.getMessage()
                            + "; restore its meta.properties",
                    e);
        }
    }

    /** Refuses a directory with logs and without an identity, which may be of another cluster. */
    private void refuseData(Path directory) throws IOException, CommandException {
        Path metadataLog = directory.resolve(SegmentLogStorage.DIRECTORY_NAME);
        if (LogDirectory.holdsLogs(disk, directory)
                || (disk.exists(metadataLog) && VoterFile.hasLog(disk, metadataLog)))
            throw new CommandException("The log directory " + directory + " has data, but no "
                    + MetaProperties.FILE_NAME + "; put that file back, or give the node an empty directory");
    }

    void format(Path directory) throws IOException {
        Uuid id = new Uuid(randomness.nextLong(), randomness.nextLong());
        MetaProperties identity = new MetaProperties(nodeId, clusterId, id);
        DurableDirectory.create(disk, directory);
        identity.write(disk, directory);
    }
}
