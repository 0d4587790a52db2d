package io.tidemark.deploy.container;

import static io.tidemark.deploy.storage.KafkaStorage.hasData;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.system.OsDisk;
import io.tidemark.deploy.storage.KafkaStorage;
import io.tidemark.replication.directory.KafkaDirectories;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the log directory of a container that does not set one, among those where this image and Kafka's images have
 * their data. Existing data decides before mounts do, so that a new volume never hides it.
 *
 * @param root of the container's file system
 */
record DataDirectory(Path root, Mounts mounts) {
    /** Our own is the first. */
    private List<Path> candidates() {
        // All of /tmp may be mounted for other reasons, and be shared with other containers.
        Stream<Path> temporary = Stream.of("tmp/kraft-combined-logs", "tmp/kafka-logs").map(root::resolve)
                .filter(mounts::isMountPoint);
        return Stream.concat(Stream.of("var/lib/tidemark", "var/lib/kafka/data", "bitnami/kafka/data")
                .map(root::resolve), temporary).toList();
    }

    Path choose() throws CommandException {
        List<Path> used = candidates().stream().filter(KafkaStorage::hasData).toList();
        List<Path> ours = used.stream().filter(DataDirectory::hasOurData).toList();
        if (ours.size() > 1)
            throw new CommandException(
                    "There is data in both %s and %s: set KAFKA_LOG_DIRS to the one of this node"
                            .formatted(ours.get(0), ours.get(1)));
        return Stream.of(ours, used, volumes(), candidates()).flatMap(List::stream).findFirst().orElseThrow();
    }

    /**
     * Refuses an empty directory while a volume has a node's data at another path: clients would write to a new cluster.
     *
     * @param metadata the value of {@code metadata.log.dir}, or empty
     */
    void requireNoDataMissedBy(Path chosen, String metadata) throws CommandException {
        if (hasData(chosen))
            return;
        // The Helm chart and a mount at /var/lib/kafka put the data one level down.
        Optional<Path> missed = mounts.mountPoints().filter(mounts::keeps)
                .flatMap(each -> Stream.of(each, each.resolve("data")))
                .filter(each -> !each.equals(Path.of(metadata.strip())) && hasData(each)).findFirst();
        if (missed.isPresent())
            throw new CommandException(
                    ("%s has the data of a node, but this one would start empty in %s: correct the"
                            + " mount, or set KAFKA_LOG_DIRS to the directory of this node")
                            .formatted(missed.get(), chosen));
    }

    /**
     * Refuses empty directories if the node has stored its data elsewhere while it ignored the setting for them.
     *
     * @param former the directories without that setting; empty if the node chose one
     */
    void requireNoDataLeftBehind(List<Path> former, List<Path> configured) throws CommandException {
        Optional<Path> left = (former.isEmpty() ? candidates() : former).stream()
                .filter(DataDirectory::hasOurData).findFirst();
        if (left.isPresent() && configured.stream().noneMatch(DataDirectory::hasOurData))
            throw new CommandException(
                    ("%s has the data of this node, but it would start without it in %s: move the data, or set"
                            + " log.dirs (KAFKA_CFG_LOG_DIRS) to %1$s")
                            .formatted(left.get(), configured.getFirst()));
    }

    private static boolean hasOurData(Path directory) {
        return hasData(directory) && KafkaDirectories.refusal(OsDisk.INSTANCE, List.of(directory)).isEmpty();
    }

    private List<Path> volumes() {
        return candidates().stream().filter(mounts::keeps).toList();
    }

    /** Returns a sentence for the operator if the data in a directory ends with the container. */
    Optional<String> warning(Path directory) {
        if (mounts.keeps(directory))
            return Optional.empty();
        String remedy = volumes().stream().filter(each -> !hasData(each)).findFirst()
                .map(volume -> "move the data to the volume at " + volume
                        + ", and name that in log.dirs (KAFKA_LOG_DIRS) or metadata.log.dir")
                .orElse("copy the data to a new named volume, and mount that there");
        return Optional
                .of("%s is not on a persistent volume, so its data is lost when the container is removed: %s"
                        .formatted(directory, remedy));
    }
}
