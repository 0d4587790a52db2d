package io.tidemark.broker.recovery;

import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files in a node's directories that concern a recovery of the quorum. Stateless; blocks. */
public final class RecoveryFiles {
    /** In log directories: the {@link MetadataCopy}, in the format of a controller's snapshot. */
    public static final String METADATA_COPY = ".tidemark_metadata";

    /** In the directory for the metadata log: the node's report, while nothing else has been changed. */
    public static final String PREPARED = ".tidemark_quorum_prepared";

    /** The name of that file from the first change on, until the recovery is complete on this node. */
    public static final String BEGUN = ".tidemark_quorum_begun";

    /** The id of the last recovery, as text; exists only after one. */
    private static final String RECOVERY_ID = ".tidemark_quorum_recovered";

    private static final int MAX_ID_BYTES = 32;
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryFiles.class);

    private RecoveryFiles() {}

    /** Whether the command has begun on this node, and has been neither completed nor undone. */
    public static boolean isUnderWay(Disk disk, Path metadataLogDir) {
        try {
            return disk.exists(metadataLogDir.resolve(PREPARED))
                    || disk.exists(metadataLogDir.resolve(BEGUN));
        } catch (IOException reportedWhenTheDirectoryIsOpened) {
            return false;
        }
    }

    /** Returns the latest recovery that a readable directory records, or {@link QuorumRecovery#NONE}. */
    public static long recoveryId(Disk disk, List<Path> directories) {
        long latest = QuorumRecovery.NONE;
        for (Path each : directories) {
            try {
                String text = new AtomicFile(disk, each.resolve(RECOVERY_ID)).readText(MAX_ID_BYTES);
                if (text != null)
                    latest = Math.max(latest, Long.parseLong(text.strip()));
            } catch (CorruptStateFileException | NumberFormatException e) {
                LOG.warn("Ignoring the damaged file {}: {}", each.resolve(RECOVERY_ID), e.getMessage());
            } catch (IOException e) {
                LOG.debug("Failed to read {}; its owner will report the cause: {}", each, e.toString());
            }
        }
        return latest;
    }

    public static void writeRecoveryId(Disk disk, Path directory, long id) throws IOException {
        new AtomicFile(disk, directory.resolve(RECOVERY_ID)).write(id + "\n");
    }

    /** Renames a file or directory durably, to the first free name {@code NAME.former.N}, which is no partition's. */
    public static Path setAside(Disk disk, Path path) throws IOException {
        Path parent = Objects.requireNonNull(path.getParent());
        Set<String> taken = Set.copyOf(disk.names(parent));
        Path kept = IntStream.rangeClosed(1, taken.size() + 1)
                .mapToObj(number -> path.getFileName() + ".former." + number)
                .filter(name -> !taken.contains(name)).map(parent::resolve).findFirst().orElseThrow();
        disk.rename(path, kept);
        disk.syncDirectory(parent);
        return kept;
    }
}
