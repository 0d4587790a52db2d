package io.tidemark.controller.model;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.controller.client.LogDirectoryStatus;
import io.tidemark.sim.SeededRandomness;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * The replicas on a broker's disk that are damaged or have no room: some of them change at random while faults are
 * injected, and all are well after that. On the broker's shard.
 */
final class ModelDamage implements LogDirectoryStatus {
    private final int brokerId;
    private final Uuid directory;
    private final SeededRandomness randomness;
    private final Map<TopicPartition, Uuid> marks = new HashMap<>();
    private boolean hasLittleRoom;
    private Supplier<ClusterImage> image = () -> ClusterImage.EMPTY;
    private long changes;

    ModelDamage(int brokerId, Uuid directory, SeededRandomness randomness) {
        this.brokerId = brokerId;
        this.directory = directory;
        this.randomness = randomness.fork("damage");
    }

    /** Continues with the image of another process. */
    ModelDamage of(Supplier<ClusterImage> newImage) {
        image = newImage;
        return this;
    }

    /** Damages one of the replicas, fills its disk, or ends that. */
    void change() {
        List<TopicPartition> replicas = List.copyOf(replicaDirectories().keySet());
        if (replicas.isEmpty())
            return;
        TopicPartition any = replicas.get(randomness.nextInt(replicas.size()));
        if (marks.remove(any) == null)
            marks.put(any,
                    randomness.nextInt(2) == 0 ? ReplicaDirectories.DAMAGED : ReplicaDirectories.FULL);
        hasLittleRoom = randomness.nextInt(2) == 0;
        changes++;
    }

    void repairAll() {
        if (!marks.isEmpty() || hasLittleRoom)
            changes++;
        marks.clear();
        hasLittleRoom = false;
    }

    @Override
    public Map<TopicPartition, Uuid> replicaDirectories() {
        Map<TopicPartition, Uuid> places = new HashMap<>();
        for (TopicImage topic : image.get().topics().all()) {
            for (int i = 0; i < topic.partitions().size(); i++) {
                TopicPartition partition = new TopicPartition(topic.name(), i);
                if (topic.partitions().get(i).replicas().contains(brokerId))
                    places.put(partition, marks.getOrDefault(partition, directory));
            }
        }
        return places;
    }

    @Override
    public Set<Uuid> withLittleRoom() {
        return hasLittleRoom ? Set.of(directory) : Set.of();
    }

    @Override
    public long moveCount() {
        return changes;
    }

    @Override
    public Set<Uuid> offline() {
        return Set.of();
    }

    @Override
    public List<TopicPartition> partitions(Uuid ofDirectory) {
        return List.of();
    }

    @Override
    public Set<TopicPartition> lostLogs() {
        return Set.of();
    }

    @Override
    public void forgetLostLog(TopicPartition partition) {
        // No logs are lost.
    }
}
