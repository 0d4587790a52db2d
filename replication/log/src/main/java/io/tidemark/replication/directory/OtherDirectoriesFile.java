package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file in each log directory that has the ids of the node's other ones, one on each line. A broker that cannot open
 * a directory registers with its id nevertheless, since the controllers give up the replicas of one that is missing.
 * Those replicas stay offline without the file too, so its errors are only logged. Blocks.
 */
record OtherDirectoriesFile(Disk disk) {
    private static final String FILE_NAME = ".tidemark_other_directories";
    private static final Logger LOG = LoggerFactory.getLogger(OtherDirectoriesFile.class);

    /** Returns the ids that some directories have recorded, and that none of them has. */
    List<Uuid> missingFrom(Collection<LogDirectory> directories) {
        List<Uuid> present = idsOf(directories);
        return directories.stream().flatMap(each -> read(each).stream()).distinct()
                .filter(id -> !present.contains(id)).toList();
    }

    /** Writes the files that are out of date. A node that never had a second directory has none. */
    void update(Collection<LogDirectory> directories) {
        for (LogDirectory each : directories) {
            List<Uuid> others = idsOf(directories.stream().filter(other -> !other.equals(each)).toList());
            try {
                if (each.failure() == null && !others.equals(read(each)))
                    file(each).write(String.join("\n", others.stream().map(Uuid::toString).toList()));
            } catch (IOException e) {
                LOG.warn("Failed to write {}: {}", file(each).path(), e.toString());
            }
        }
    }

    private static List<Uuid> idsOf(Collection<LogDirectory> directories) {
        return directories.stream().flatMap(each -> each.metaProperties().ids()).distinct().toList();
    }

    private List<Uuid> read(LogDirectory directory) {
        try {
            String text = file(directory).readText(MetaProperties.MAX_BYTES);
            return text == null ? List.of() : text.lines().map(Uuid::fromString).toList();
        } catch (IOException | CorruptStateFileException | IllegalArgumentException e) {
            LOG.warn("Ignoring {}: {}", file(directory).path(), e.toString());
            return List.of();
        }
    }

    private AtomicFile file(LogDirectory directory) {
        return new AtomicFile(disk, directory.path().resolve(FILE_NAME));
    }
}
