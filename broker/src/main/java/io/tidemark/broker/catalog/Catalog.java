package io.tidemark.broker.catalog;

import io.tidemark.replication.tier.Contents;
import io.tidemark.replication.tier.DamagedObjectException;
import io.tidemark.replication.tier.JsonObject;
import io.tidemark.replication.tier.ObjectStore;
import io.tidemark.replication.tier.ObjectStore.StoredObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/**
 * The objects that describe clusters, as JSON. Blocks.
 *
 * <pre>
 *   catalog/topics/TOPICID                           {@link CatalogTopic}
 *   catalog/offsets/TOPICID/PARTITION/LEADEREPOCH    {@link CatalogOffsets} of a partition of __consumer_offsets; the
 *                                                    last one counts
 *   catalog/clusters/CLUSTERID                       {@link CatalogHeartbeat}
 * </pre>
 */
public record Catalog(ObjectStore store) {
    public static final String FOLDER = "catalog/";
    public static final String TOPICS = FOLDER + "topics/";
    private static final String OFFSETS = FOLDER + "offsets/";
    private static final String CLUSTERS = FOLDER + "clusters/";

    /** The greatest size of an object: two million offsets of one coordinator. */
    private static final int MAX_BYTES = 256 << 20;

    /** Returns the objects whose names begin with a prefix. */
    public List<StoredObject> list(String prefix) throws IOException {
        List<StoredObject> found = new ArrayList<>();
        store.list(prefix, found::add);
        return found;
    }

    /** Reads an object, unless it has just been deleted. */
    <T> Optional<T> read(String name, Class<T> type) throws IOException {
        try {
            return Optional.of(JsonObject.read(store, name, MAX_BYTES, type));
        } catch (NoSuchFileException deleted) {
            return Optional.empty();
        }
    }

    private <T> Map<String, T> readAll(List<StoredObject> objects, Class<T> type,
            Consumer<DamagedObjectException> damage) throws IOException {
        Map<String, T> all = new LinkedHashMap<>();
        for (StoredObject each : objects) {
            try {
                read(each.name(), type).ifPresent(value -> all.put(each.name(), value));
            } catch (DamagedObjectException e) {
                damage.accept(e);
            }
        }
        return all;
    }

    void put(String name, Object value) throws IOException {
        store.put(name, Contents.of(JsonObject.encode(value)));
    }

    // ---- topics

    /** The name of a topic's object. */
    public static String nameOf(Uuid topicId) {
        return TOPICS + topicId;
    }

    /** Reads all topics, in the order of their names; passes on the objects that cannot be used. */
    public List<CatalogTopic> topics(Consumer<DamagedObjectException> damage) throws IOException {
        return readAll(list(TOPICS), CatalogTopic.class, damage).values().stream()
                .sorted(Comparator.comparing(CatalogTopic::name)).toList();
    }

    // ---- offsets

    /** The folder of a coordinator's objects. The id of its topic distinguishes clusters that have the same cluster id. */
    static String folderOf(TopicIdPartition coordinator) {
        return OFFSETS + coordinator.topicId() + "/" + coordinator.partition() + "/";
    }

    /** Reads the last object of each coordinator of all clusters, by their names. */
    public Map<String, CatalogOffsets> offsets(Consumer<DamagedObjectException> damage) throws IOException {
        Map<String, StoredObject> last = new LinkedHashMap<>();
        for (StoredObject each : list(OFFSETS))
            last.put(each.name().substring(0, each.name().lastIndexOf('/')), each);
        return readAll(List.copyOf(last.values()), CatalogOffsets.class, damage);
    }

    // ---- heartbeats

    static String heartbeatOf(String clusterId) {
        return CLUSTERS + URLEncoder.encode(clusterId, StandardCharsets.UTF_8).replace(".", "%2E");
    }

    /** Reads the heartbeats of all clusters, by their names. */
    public Map<String, CatalogHeartbeat> heartbeats(Consumer<DamagedObjectException> damage)
            throws IOException {
        return readAll(list(CLUSTERS), CatalogHeartbeat.class, damage);
    }
}
