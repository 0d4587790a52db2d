package io.tidemark.controller.identity;

import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Randomness;
import io.tidemark.controller.storage.SecretFiles;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.DurableDirectory;
import io.tidemark.replication.directory.MetaProperties;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The owner of a metadata log's directory: the file {@code meta.properties} in it, in the format of Kafka's log
 * directories, except that there is no cluster id before the cluster was formed. It is stored beside the log, not in
 * the parent directory, so that the directory id is lost together with the log: voters are identified by that id, and
 * a voter that has lost its votes must not be mistaken for the earlier one.
 *
 * <pre>
 * cluster.id=4L6g3nShT-eMCtK--X86sw
 * directory.id=q0S9NlJ-Rxu2UWgGuVdgzw
 * node.id=1
 * version=1
 * </pre>
 *
 * @param nodeId the node whose votes are in the directory
 * @param directoryId generated with the directory
 * @param clusterId empty while it is not known
 * @param adoptionId identifies the first snapshot if it was converted from Kafka's metadata; otherwise empty
 * @param recoveryId as {@link QuorumRecovery#id}; known together with the cluster id
 */
public record VoterFile(int nodeId, Uuid directoryId, String clusterId, String adoptionId, long recoveryId) {
    private static final Logger LOG = LoggerFactory.getLogger(VoterFile.class);
    private static final int MAX_BYTES = 64 << 10;
    private static final String VERSION = "version";
    private static final String NODE_ID = "node.id";
    private static final String CLUSTER_ID = "cluster.id";
    private static final String DIRECTORY_ID = "directory.id";
    private static final String ADOPTION_ID = "adoption.id";
    private static final String RECOVERY_ID = "recovery.id";
    private static final String SEGMENT = ".log";
    private static final String SNAPSHOTS = "snapshots";
    private static final String REMEDY = " Restore the missing files, or check that the right disk is mounted. Only if they are"
            + " gone for good: remove this node from the voters, and add it again with an empty directory.";

    public VoterFile(int nodeId, Uuid directoryId, String clusterId) {
        this(nodeId, directoryId, clusterId, "", QuorumRecovery.NONE);
    }

    /**
     * Reads the file, or creates it in a new directory. Makes the directory private to its owner. Blocks.
     *
     * @param directory the log's directory; created if it does not exist
     * @param nodeId the node to which it must belong
     * @throws IdentityRefused when the directory belongs to another node, or is incomplete or damaged
     */
    public static VoterFile open(Disk disk, Path directory, int nodeId, Randomness randomness)
            throws IOException, IdentityRefused {
        DurableDirectory.create(disk, directory);
        SecretFiles.protect(disk, directory);
        VoterFile found = read(disk, directory);
        if (found == null) {
            if (hasLog(disk, directory))
                throw new IdentityRefused("There is a metadata log in " + directory + ", but no "
                        + MetaProperties.FILE_NAME + ", so its voter cannot be identified." + REMEDY);
            VoterFile created = new VoterFile(nodeId, newId(randomness), "");
            created.write(disk, directory);
            return created;
        }
        if (found.nodeId != nodeId)
            throw new IdentityRefused("The metadata log in " + directory + " belongs to node " + found.nodeId
                    + ", not to node " + nodeId + ": correct node.id or metadata.log.dir.");
        if (!found.clusterId.isEmpty() && !hasLog(disk, directory))
            throw new IdentityRefused("The metadata log in " + directory
                    + " is gone, and with it the votes of"
                    + " this node, though it was a member of cluster " + found.clusterId + "." + REMEDY);
        return found;
    }

    /**
     * Deletes the file and directory that {@link #open} has created for a node that was then refused, so that the log
     * can be put back in their place. A directory that raft has used is kept. Blocks.
     */
    public static void removeIfUnused(Disk disk, Path directory) {
        try {
            if (!disk.names(directory).equals(List.of(MetaProperties.FILE_NAME)))
                return;
            disk.delete(directory.resolve(MetaProperties.FILE_NAME));
            disk.delete(directory);
        } catch (IOException e) {
            LOG.debug("Failed to delete {}: {}", directory, e.toString());
        }
    }

    /** Whether there are entries or a snapshot in the directory; a newly created log has neither. */
    public static boolean hasLog(Disk disk, Path directory) throws IOException {
        for (Disk.Entry entry : disk.list(directory)) {
            Path path = directory.resolve(entry.name());
            if (entry.name().endsWith(SEGMENT) && disk.size(path) > 0)
                return true;
            if (entry.name().equals(SNAPSHOTS) && entry.isDirectory() && !disk.list(path).isEmpty())
                return true;
        }
        return false;
    }

    /** Generates an id for a directory. */
    public static Uuid newId(Randomness randomness) {
        while (true) {
            Uuid id = new Uuid(randomness.nextLong(), randomness.nextLong());
            // Some ids are reserved, and an id that begins with a dash cannot be given on a command line.
            if (!Uuid.RESERVED.contains(id) && !id.toString().startsWith("-"))
                return id;
        }
    }

    /** Returns a copy with the cluster id. */
    VoterFile of(String cluster, long recovery) {
        return new VoterFile(nodeId, directoryId, cluster, adoptionId, recovery);
    }

    /** Replaces the file durably. */
    public void write(Disk disk, Path directory) throws IOException {
        String adoption = adoptionId.isEmpty() ? "" : ADOPTION_ID + "=" + adoptionId + "\n";
        String recovery = recoveryId == QuorumRecovery.NONE ? "" : RECOVERY_ID + "=" + recoveryId + "\n";
        String cluster = clusterId.isEmpty() ? "" : CLUSTER_ID + "=" + clusterId + "\n";
        new AtomicFile(disk, directory.resolve(MetaProperties.FILE_NAME))
                .write(adoption + cluster + DIRECTORY_ID + "="
                        + directoryId + "\n" + NODE_ID + "=" + nodeId + "\n" + recovery + VERSION + "=1\n");
    }

    private static @Nullable VoterFile read(Disk disk, Path directory) throws IOException, IdentityRefused {
        AtomicFile file = new AtomicFile(disk, directory.resolve(MetaProperties.FILE_NAME));
        try {
            String text = file.readText(MAX_BYTES);
            return text == null ? null : parse(text);
        } catch (CorruptStateFileException | IllegalArgumentException e) {
            throw new IdentityRefused("Failed to identify the voter of the metadata log in " + directory
                    + ": " + e.getMessage() + "." + REMEDY);
        }
    }

    private static VoterFile parse(String text) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(text));
        if (!"1".equals(properties.getProperty(VERSION)))
            throw new IllegalArgumentException(
                    "version '" + properties.getProperty(VERSION) + "' of " + MetaProperties.FILE_NAME);
        Uuid directoryId = Uuid.fromString(properties.getProperty(DIRECTORY_ID, ""));
        if (Uuid.RESERVED.contains(directoryId))
            throw new IllegalArgumentException("directory id " + directoryId);
        return new VoterFile(Integer.parseInt(properties.getProperty(NODE_ID, "")), directoryId,
                properties.getProperty(CLUSTER_ID, ""), properties.getProperty(ADOPTION_ID, ""),
                Long.parseLong(properties.getProperty(RECOVERY_ID, "0")));
    }
}
