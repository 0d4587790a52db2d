package io.tidemark.broker.catalog;

import io.tidemark.common.port.Randomness;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import io.tidemark.replication.tier.ObjectNames;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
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
 *   catalog/clusters/CLUSTERID.WRITERID              {@link CatalogHeartbeat}
 *   catalog/writers/WRITERID                         {@link WriterLease}
 *   catalog/grants/RUNID                             an operator has allowed this process to write from a copy of disks
 *   catalog/probes/CLUSTERID.BROKERID                a broker has seen the store before it had an id
 *   catalog/purges/CLUSTERID.TOPICID                 a purged topic whose objects stay for a while; see {@link DeletedTopics}
 *   catalog/identity                                 the id of the store
 * </pre>
 */
public record Catalog(ObjectStore store) {
    public static final String FOLDER = "catalog/";
    public static final String TOPICS = FOLDER + "topics/";
    private static final String OFFSETS = FOLDER + "offsets/";
    private static final String CLUSTERS = FOLDER + "clusters/";
    private static final String WRITERS = FOLDER + "writers/";
    private static final String GRANTS = FOLDER + "grants/";
    private static final String PROBES = FOLDER + "probes/";
    private static final String PURGES = FOLDER + "purges/";
    private static final String IDENTITY = FOLDER + "identity";

    /** The greatest size of an object: two million offsets of one coordinator. */
    private static final int MAX_BYTES = 256 << 20;

    private record Identity(int format, String storeId) {}

    /** The content of an object whose name says all. */
    private record Marker(int format) {}

    /** Returns the objects whose names begin with a prefix. */
    public List<StoredObject> list(String prefix) throws IOException {
        List<StoredObject> found = new ArrayList<>();
        store.list(prefix, found::add);
        return found;
    }

    /** Reads an object, unless it has just been deleted. */
    <T> Optional<T> read(String name, Class<T> type) throws IOException {
        return JsonObject.find(store, name, MAX_BYTES, type);
    }

    /** Reads an object that the brokers write again when it is missing, but do not overwrite when it is damaged. */
    private <T> Optional<T> readRewritable(String name, Class<T> type) throws IOException {
        try {
            return read(name, type);
        } catch (DamagedObjectException e) {
            throw new IOException(e.getMessage() + "; delete that object, and the brokers write it again", e);
        }
    }

    <T> Map<String, T> readAll(List<StoredObject> objects, Class<T> type,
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

    /** The beginning of the names of a cluster's postponed purges. */
    static String purgesOf(String clusterId) {
        return PURGES + encode(clusterId) + ".";
    }

    // ---- offsets

    /** The folder of a coordinator's objects. The id of its topic distinguishes clusters that have the same cluster id. */
    static String folderOf(TopicIdPartition coordinator) {
        return OFFSETS + coordinator.topicId() + "/" + coordinator.partition() + "/";
    }

    /** Reads the last object of each coordinator of all clusters, by their names. */
    public Map<String, CatalogOffsets> offsets(Consumer<DamagedObjectException> damage) throws IOException {
        return offsetsBelow(OFFSETS, damage);
    }

    Map<String, CatalogOffsets> offsetsBelow(String folder, Consumer<DamagedObjectException> damage)
            throws IOException {
        Map<String, StoredObject> last = new LinkedHashMap<>();
        for (StoredObject each : list(folder))
            last.put(each.name().substring(0, each.name().lastIndexOf('/')), each);
        return readAll(List.copyOf(last.values()), CatalogOffsets.class, damage);
    }

    // ---- heartbeats

    /** The writer distinguishes clusters that have the same cluster id. */
    static String heartbeatOf(String clusterId, String writerId) {
        return CLUSTERS + encode(clusterId) + "." + encode(writerId);
    }

    private static String encode(String id) {
        return URLEncoder.encode(id, StandardCharsets.UTF_8).replace(".", "%2E");
    }

    /** Reads the heartbeats of all clusters, by their names. */
    public Map<String, CatalogHeartbeat> heartbeats(Consumer<DamagedObjectException> damage)
            throws IOException {
        return readAll(list(CLUSTERS), CatalogHeartbeat.class, damage);
    }

    // ---- the store and its writers

    /** Returns an id for a store or a process. */
    public static String randomId(Randomness randomness) {
        return "%016x%016x".formatted(randomness.nextLong(), randomness.nextLong());
    }

    /** Reads the id of the store; it has none until a broker of this release has written there. */
    public Optional<String> identity() throws IOException {
        return readRewritable(IDENTITY, Identity.class).map(Identity::storeId);
    }

    /** Gives the store an id unless it has one; returns the one that it has then. */
    public String initialize(String storeId) throws IOException {
        store.putIfAbsent(IDENTITY, Contents.of(JsonObject.encode(new Identity(JsonObject.FORMAT, storeId))));
        return identity()
                .orElseThrow(() -> new IOException("The store did not persist the object " + IDENTITY));
    }

    /** Returns whether the store has nothing but probes. */
    boolean isUnused() throws IOException {
        return list(FOLDER).stream().allMatch(each -> each.name().startsWith(PROBES))
                && list(ObjectNames.TOPICS).isEmpty();
    }

    /** Leaves an object by which the other brokers of a cluster can tell that they see the same store. */
    void putProbe(String clusterId, int brokerId) throws IOException {
        put(probesOf(clusterId) + brokerId, new Marker(JsonObject.FORMAT));
    }

    /** Returns whether another broker of a cluster has left a probe. */
    boolean hasOtherProbe(String clusterId, int brokerId) throws IOException {
        return list(probesOf(clusterId)).stream()
                .anyMatch(each -> !each.name().equals(probesOf(clusterId) + brokerId));
    }

    private static String probesOf(String clusterId) {
        return PROBES + encode(clusterId) + ".";
    }

    static String leaseOf(String writerId) {
        return WRITERS + encode(writerId);
    }

    /** Reads the lease of one broker's disks. */
    public Optional<WriterLease> lease(String writerId) throws IOException {
        return readRewritable(leaseOf(writerId), WriterLease.class);
    }

    /** Allows one process to write although it runs on a copy of a broker's disks. */
    public void grant(String runId) throws IOException {
        put(grantOf(runId), new Marker(JsonObject.FORMAT));
    }

    /** The name of the object that {@link #grant} writes. */
    public static String grantOf(String runId) {
        return GRANTS + encode(runId);
    }

    /** Reads the leases of all clusters, by their names. */
    public Map<String, WriterLease> leases(Consumer<DamagedObjectException> damage) throws IOException {
        return readAll(list(WRITERS), WriterLease.class, damage);
    }
}
