package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The identity of a log directory: the file {@code meta.properties}, version 1 of Kafka's. A node that finds another
 * cluster's or node's id there must not use the directory.
 *
 * @param nodeId the node's id, zero or more
 * @param clusterId the cluster's id: printable ASCII, at most 256 characters
 * @param directoryId the directory's own id (KIP-858); null if an older version formatted it
 * @param formerDirectoryIds earlier ids of the directory, which the controllers may still use
 * @param isCopy whether the file is a copy of the one beside the metadata log, and is meaningless without it
 */
public record MetaProperties(int nodeId, String clusterId, @Nullable Uuid directoryId,
        List<Uuid> formerDirectoryIds, boolean isCopy) {
    public static final String FILE_NAME = "meta.properties";

    private static final Logger LOG = LoggerFactory.getLogger(MetaProperties.class);

    /** The maximal number of former ids; the oldest are dropped first. */
    static final int MAX_FORMER_IDS = 64;

    /** The largest file that is read. */
    static final int MAX_BYTES = 64 << 10;

    private static final String VERSION = "version";
    private static final String NODE_ID = "node.id";
    private static final String CLUSTER_ID = "cluster.id";
    private static final String DIRECTORY_ID = "directory.id";
    private static final String FORMER_DIRECTORY_IDS = "former.directory.ids";
    private static final String COPY_OF = "copy.of";
    private static final Pattern PRINTABLE = Pattern.compile("[!-~]{1,256}");

    public MetaProperties {
        if (nodeId < 0)
            throw new IllegalArgumentException("node id " + nodeId + " is negative");
        if (!PRINTABLE.matcher(clusterId).matches())
            throw new IllegalArgumentException("cluster id '" + clusterId + "' is not 1 to 256 characters "
                    + "of printable ASCII");
        formerDirectoryIds = List.copyOf(formerDirectoryIds);
    }

    /** Creates the properties of a directory without former ids. */
    public MetaProperties(int nodeId, String clusterId, @Nullable Uuid directoryId) {
        this(nodeId, clusterId, directoryId, List.of(), false);
    }

    /** Returns a copy with another id; the current one becomes a former id. */
    public MetaProperties withDirectoryId(Uuid id) {
        List<Uuid> former = ids().filter(each -> !each.equals(id)).limit(MAX_FORMER_IDS).toList();
        return new MetaProperties(nodeId, clusterId, id, former, false);
    }

    /** All ids of the directory, newest first. */
    public Stream<Uuid> ids() {
        return Stream.concat(Stream.ofNullable(directoryId), formerDirectoryIds.stream());
    }

    /** Writes the file into a log directory; returns when it is synced to disk. */
    public void write(Disk disk, Path logDirectory) throws IOException {
        write(disk, logDirectory, "1");
    }

    void write(Disk disk, Path logDirectory, String version) throws IOException {
        Properties properties = new Properties();
        properties.setProperty(VERSION,
                version + (JournalMark.isSet(disk, logDirectory) ? JournalMark.SUFFIX : ""));
        properties.setProperty(NODE_ID, Integer.toString(nodeId));
        properties.setProperty(CLUSTER_ID, clusterId);
        if (directoryId != null)
            properties.setProperty(DIRECTORY_ID, directoryId.toString());
        if (!formerDirectoryIds.isEmpty())
            properties.setProperty(FORMER_DIRECTORY_IDS,
                    formerDirectoryIds.stream().map(Uuid::toString).collect(Collectors.joining(",")));
        if (isCopy)
            properties.setProperty(COPY_OF, LogDirectoryLoader.METADATA_DIRECTORY + "/" + FILE_NAME);
        StringWriter text = new StringWriter();
        properties.store(text, null);
        // Without the comment with the time, so that the same properties result in the same file.
        String lines = text.toString().lines().filter(line -> !line.startsWith("#")).sorted()
                .collect(Collectors.joining("\n", "", "\n"));
        new AtomicFile(disk, logDirectory.resolve(FILE_NAME)).write(lines);
    }

    /** Reads the file of a log directory; returns null if there is none, because the directory is not formatted. */
    public static @Nullable MetaProperties read(Disk disk, Path logDirectory)
            throws IOException, CorruptStateFileException {
        AtomicFile file = new AtomicFile(disk, logDirectory.resolve(FILE_NAME));
        String text = file.readText(MAX_BYTES);
        if (text == null)
            return null;
        try {
            Properties properties = new Properties();
            properties.load(new StringReader(text));
            String version = JournalMark.strip(required(properties, VERSION));
            if (!version.equals("1") && !version.equals(KafkaDirectory.Stage.ADOPTED.version))
                throw new IllegalArgumentException("version '" + version + "', not 1");
            return new MetaProperties(nodeId(properties), required(properties, CLUSTER_ID),
                    directoryId(properties), formerDirectoryIds(properties),
                    properties.containsKey(COPY_OF));
        } catch (IllegalArgumentException e) {
            throw new CorruptStateFileException(file.path(), String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the directory id of the metadata log in a log directory; null if there is none, or its file cannot be
     * read. That file has no cluster id before the cluster is formed.
     */
    static @Nullable Uuid idOfMetadataLog(Disk disk, Path logDirectory) throws IOException {
        Path directory = logDirectory.resolve(LogDirectoryLoader.METADATA_DIRECTORY);
        try {
            String text = new AtomicFile(disk, directory.resolve(FILE_NAME)).readText(MAX_BYTES);
            Properties properties = new Properties();
            properties.load(new StringReader(text == null ? "" : text));
            Uuid id = directoryId(properties);
            return id == null || Uuid.RESERVED.contains(id) ? null : id;
        } catch (CorruptStateFileException | IllegalArgumentException e) {
            return null;
        }
    }

    private static int nodeId(Properties properties) {
        String nodeId = required(properties, NODE_ID);
        try {
            return Integer.parseInt(nodeId);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(NODE_ID + " '" + nodeId + "' is not a number", e);
        }
    }

    private static @Nullable Uuid directoryId(Properties properties) {
        String directoryId = properties.getProperty(DIRECTORY_ID);
        try {
            return directoryId == null ? null : Uuid.fromString(directoryId);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(DIRECTORY_ID + " '" + directoryId + "' is not a UUID", e);
        }
    }

    private static List<Uuid> formerDirectoryIds(Properties properties) {
        String ids = properties.getProperty(FORMER_DIRECTORY_IDS, "");
        return ids.isEmpty() ? List.of()
                : Stream.of(ids.split(",", -1)).limit(MAX_FORMER_IDS).map(Uuid::fromString).toList();
    }

    static String required(Properties properties, String key) {
        String value = properties.getProperty(key);
        if (value == null)
            throw new IllegalArgumentException("there is no " + key);
        return value;
    }

    /**
     * Returns the properties of a log directory; writes {@code identity} into a new one.
     *
     * @throws LogDirectoryRefusedException if they are damaged, or those of another node or cluster
     */
    static MetaProperties identify(Disk disk, Path path, MetaProperties identity)
            throws IOException, LogDirectoryRefusedException {
        MetaProperties found;
        try {
            found = read(disk, path);
        } catch (CorruptStateFileException e) {
            throw new LogDirectoryRefusedException(
                    "The log directory " + path + " cannot be identified: " + e.getMessage()
                            + "; restore its meta.properties, or copy that of another directory of the node, without"
                            + " the lines of directory ids.");
        }
        if (found == null)
            return format(disk, path, identity);
        if (!found.clusterId().equals(identity.clusterId())) {
            throw new LogDirectoryRefusedException("The log directory " + path + " belongs to cluster "
                    + found.clusterId()
                    + ", not to " + identity.clusterId() + "; correct log.dirs, or move the directory away.");
        }
        if (found.nodeId() != identity.nodeId()) {
            throw new LogDirectoryRefusedException(
                    "The log directory " + path + " belongs to node " + found.nodeId()
                            + ", not to node " + identity.nodeId() + "; correct node.id or log.dirs.");
        }
        return found;
    }

    /**
     * A directory that contains the metadata log gets that log's id: Kafka's tools read it here, and the controllers
     * read it there.
     */
    private static MetaProperties format(Disk disk, Path path, MetaProperties identity) throws IOException {
        Uuid voter = idOfMetadataLog(disk, path);
        MetaProperties made = voter == null ? identity
                : new MetaProperties(identity.nodeId(), identity.clusterId(), voter);
        made.write(disk, path);
        LOG.info("Formatted the log directory {} for node {} of cluster {}", path, made.nodeId(),
                made.clusterId());
        return made;
    }
}
