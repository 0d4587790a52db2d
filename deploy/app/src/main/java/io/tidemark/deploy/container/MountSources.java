package io.tidemark.deploy.container;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.system.IoReason;
import io.tidemark.deploy.storage.KafkaStorage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a restarted container from starting on an empty mount point of its host, as after a boot that has not mounted a
 * volume. The same folder of the host then belongs to another file system, and has another path within that. A file in
 * the container's own layer has the earlier path, so a new container has no such evidence.
 *
 * @param folder where those files are
 * @param owner tells apart the containers that share this folder
 */
record MountSources(Path folder, String owner, Mounts mounts) {
    private static final Logger LOG = LoggerFactory.getLogger(MountSources.class);

    /** Refuses a node without any data whose directories have other sources now, and otherwise records them. */
    void check(List<Path> directories) throws CommandException {
        boolean isEmpty = directories.stream().noneMatch(KafkaStorage::hasData);
        try {
            for (Path each : directories) {
                Optional<String> source = mounts.keptSourceOf(each);
                if (source.isEmpty())
                    continue;
                if (isEmpty)
                    requireSame(each, source.get());
                if (isEmpty || KafkaStorage.hasData(each))
                    Files.writeString(fileOf(each), source.get());
            }
        } catch (IOException e) {
            LOG.warn(
                    "Failed to record the container's mounts in {}, so it would restart empty without the host's"
                            + " volume: {}",
                    folder, IoReason.of(e));
        }
    }

    /** A crash can leave an empty file. */
    private void requireSame(Path directory, String source) throws IOException, CommandException {
        Path file = fileOf(directory);
        String earlier = Files.exists(file) ? Files.readString(file) : "";
        if (!earlier.isEmpty() && !earlier.equals(source))
            throw new CommandException(
                    ("%s is empty, and is not on the volume that this container had: its source is"
                            + " now %s. Mount the volume on the host, and restart the container. To start without the data on"
                            + " that volume, create a new container").formatted(directory, source));
    }

    private Path fileOf(Path directory) {
        return folder.resolve(".tidemark_mount_"
                + UUID.nameUUIDFromBytes((owner + " " + directory).getBytes(StandardCharsets.UTF_8)));
    }
}
