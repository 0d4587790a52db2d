package io.tidemark.broker.node;

import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.space.DiskSpace;
import io.tidemark.replication.space.Room;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/**
 * Determines which replicas are not to lead, since their disks have no room for new records. The state of the disks is
 * that of the last {@link #update}, so that one report is consistent. Owned by the shard that applies the metadata.
 */
final class FullDisks {
    /**
     * The state of a log directory.
     *
     * @param isKnown whether its free space was looked up since the start; until then, the last report remains
     */
    private record State(LogDirectory directory, boolean isKnown, Room room, boolean isAmple) {
        static State of(LogDirectory directory) {
            DiskSpace space = directory.space();
            return new State(directory, space.status() != null, space.room(), space.isAmple());
        }
    }

    private final LogStore store;
    private List<State> states;
    private int replicas;

    FullDisks(LogStore store) {
        this.store = store;
        this.states = states();
    }

    private List<State> states() {
        return store.directories().stream().map(State::of).toList();
    }

    /** Takes the present state of the disks; returns whether the replicas that are not to lead may have changed. */
    boolean update() {
        List<State> before = states;
        states = states();
        int replicasBefore = replicas;
        boolean isAnyFull = states.stream().anyMatch(each -> each.room != Room.FOR_ALL);
        // New replicas on a full disk are not to lead either.
        replicas = isAnyFull ? store.partitions().stream().mapToInt(Objects::hashCode).sum() : 0;
        return !states.equals(before) || replicas != replicasBefore;
    }

    private State of(LogDirectory directory) {
        return states.stream().filter(each -> each.directory.equals(directory)).findAny()
                .orElseGet(() -> State.of(directory));
    }

    /** Whether the state of a directory's disk is known. */
    boolean isKnown(LogDirectory directory) {
        return of(directory).isKnown;
    }

    /** Whether the disk of a directory has no room for new records of a topic. */
    boolean isFull(LogDirectory directory, String topic) {
        return !of(directory).room.isEnoughToLead(Topic.isInternal(topic));
    }

    /** Returns the ids of the directories where replicas are not to lead again after their disk was full. */
    Set<Uuid> withLittleRoom() {
        return states.stream().filter(each -> !each.isAmple)
                .map(each -> each.directory.metaProperties().directoryId()).filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }
}
