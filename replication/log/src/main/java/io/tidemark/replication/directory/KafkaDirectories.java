package io.tidemark.replication.directory;

import io.tidemark.common.disk.BallastDisk;
import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes the data directories of Apache Kafka. Their partitions look like ours, but the metadata that describes
 * them does not, so a node must not use or change them until they are adopted ({@link KafkaDirectory}).
 * A directory that Kafka has only formatted can be used.
 */
public final class KafkaDirectories {
    /** Files in the directory of the metadata log that Kafka alone writes; our log begins at offset 1. */
    private static final List<String> KAFKAS_FILES = List.of("quorum-state", "00000000000000000000.log");

    /** A file of a controller of ours in the same place. */
    private static final String OWN_FILE = "raft-meta";
    private static final String OF_KAFKA = " holds the data of Apache Kafka; nothing in it was changed. %s with"
            + " 'tidemark adopt', or set log.dirs and metadata.log.dir to empty directories and copy the topics with"
            + " 'tidemark mirror'.";

    private KafkaDirectories() {}

    /** Returns why one of the directories must not be used, as a sentence for the operator. Only reads; blocks. */
    public static Optional<String> refusal(Disk disk, Collection<Path> directories) {
        return directories.stream()
                .flatMap(each -> reason(disk, each).map(why -> "The directory " + each + why).stream())
                .findFirst();
    }

    private static Optional<String> reason(Disk disk, Path directory) {
        try {
            String text = new AtomicFile(disk, directory.resolve(MetaProperties.FILE_NAME))
                    .readText(MetaProperties.MAX_BYTES);
            List<String> identity = text == null ? List.of() : text.lines().toList();
            if (identity.contains("version=" + KafkaDirectory.Stage.PREPARED.version))
                return Optional.of(
                        " is prepared for an adoption: complete it with 'tidemark adopt', or go back to Kafka with its --undo.");
            Path metadata = directory.resolve(LogDirectoryLoader.METADATA_DIRECTORY);
            if (disk.exists(metadata.resolve(OWN_FILE))
                    || disk.exists(directory.resolve(BallastDisk.FILE_NAME)))
                return Optional.empty();
            for (String name : KAFKAS_FILES) {
                if (disk.exists(metadata.resolve(name)))
                    return Optional.of(OF_KAFKA.formatted("Take it over"));
            }
            return identity.stream().filter(line -> line.startsWith("broker.id=")).findFirst()
                    .map(_ -> OF_KAFKA.formatted(
                            "If Kafka still uses ZooKeeper, migrate it to KRaft. Then take it over"));
        } catch (IOException | CorruptStateFileException unreadable) {
            // Opening the directory fails for the same reason, and reports it.
            return Optional.empty();
        }
    }
}
