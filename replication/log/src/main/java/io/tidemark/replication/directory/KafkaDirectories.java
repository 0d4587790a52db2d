package io.tidemark.replication.directory;

import io.tidemark.common.port.BallastDisk;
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
 * them cannot be read, so a node must not use or change them. A directory that Kafka has only formatted can be used.
 */
public final class KafkaDirectories {
    /** Files in the directory of the metadata log that Kafka alone writes; our log begins at offset 1. */
    private static final List<String> KAFKAS_FILES = List.of("quorum-state", "00000000000000000000.log");

    /** A file of a controller of ours in the same place. */
    private static final String OWN_FILE = "raft-meta";

    private KafkaDirectories() {}

    /** Returns why one of the directories must not be used, as a sentence for the operator. Only reads; blocks. */
    public static Optional<String> refusal(Disk disk, Collection<Path> directories) {
        return directories.stream().filter(each -> isKafkas(disk, each)).findFirst()
                .map(each -> "The directory " + each
                        + " holds the data of Apache Kafka, whose metadata Tidemark"
                        + " cannot read; nothing in it was changed. Set log.dirs and metadata.log.dir to empty"
                        + " directories, and copy the topics from the running Kafka cluster, such as with MirrorMaker.");
    }

    private static boolean isKafkas(Disk disk, Path directory) {
        Path metadata = directory.resolve(LogDirectoryLoader.METADATA_DIRECTORY);
        try {
            if (disk.exists(metadata.resolve(OWN_FILE))
                    || disk.exists(directory.resolve(BallastDisk.FILE_NAME)))
                return false;
            for (String name : KAFKAS_FILES) {
                if (disk.exists(metadata.resolve(name)))
                    return true;
            }
            return isOfZooKeeperMode(disk, directory);
        } catch (IOException | CorruptStateFileException unreadable) {
            // Opening the directory fails for the same reason, and reports it.
            return false;
        }
    }

    private static boolean isOfZooKeeperMode(Disk disk, Path directory)
            throws IOException, CorruptStateFileException {
        String text = new AtomicFile(disk, directory.resolve(MetaProperties.FILE_NAME))
                .readText(MetaProperties.MAX_BYTES);
        return text != null && text.lines().anyMatch(line -> line.startsWith("broker.id="));
    }
}
