package io.tidemark.broker.backup.store;

import com.google.protobuf.MessageLite;
import io.tidemark.common.status.PointSummary;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The restore points in a store. Safe on any thread.
 *
 * @param wallMs the present time
 */
public record PointCatalog(ObjectStore store, LongSupplier wallMs) {
    /** Room for the addresses of about 30 GiB of topics, logs and offsets. */
    private static final int MAX_POINT_BYTES = 4 << 20;

    /** A catalog without a clock, for which no point is in the future. */
    public PointCatalog(ObjectStore store) {
        this(store, () -> Long.MAX_VALUE);
    }

    public ForkCatalog forks() {
        return new ForkCatalog(store);
    }

    /** Returns the names of the points by history, oldest first. A listing may lack some. */
    public SortedMap<String, List<PointName>> list() throws IOException {
        SortedMap<String, List<PointName>> histories = new TreeMap<>();
        store.list(PointName.POINTS, object -> PointName.ofObject(object.name())
                .ifPresent(
                        name -> histories.computeIfAbsent(name.history(), _ -> new ArrayList<>()).add(name)));
        return histories;
    }

    /** Returns when the points of a history were stored, by their numbers and the store's clock. */
    Map<Long, Long> storedTimes(String history) throws IOException {
        Map<Long, Long> times = new HashMap<>();
        store.list(PointName.POINTS + history + "/",
                object -> PointName.ofObject(object.name())
                        .ifPresent(name -> times.put(name.number(), object.modifiedMs())));
        return times;
    }

    public boolean has(PointName name) throws IOException {
        return store.exists(name.objectName());
    }

    /** Throws a {@link DamagedObjectException} if the point is missing or damaged. */
    public RestorePoint read(PointName name) throws IOException {
        String object = name.objectName();
        return BlockReader.decode(payloadOf(object), RestorePoint.parser(), object).stream()
                .filter(each -> PointName.of(each).equals(name)).findFirst()
                .orElseThrow(() -> BlockKind.damaged(object, "it has the content of another object"));
    }

    /** Returns nothing if the point is missing or damaged. */
    public Optional<RestorePoint> findIntact(PointName name) throws IOException {
        try {
            return Optional.of(read(name));
        } catch (DamagedObjectException _) {
            return Optional.empty();
        }
    }

    /** Returns nothing if the point is missing or damaged, or of a release up to 1.1.0. */
    public Optional<PointTerms> termsOf(PointName name) throws IOException {
        try {
            return BlockReader.decode(payloadOf(name.objectName()), PointTerms.parser(), name.objectName())
                    .stream()
                    .filter(PointTerms::hasRetentionMs).findFirst();
        } catch (DamagedObjectException _) {
            return Optional.empty();
        }
    }

    private ByteBuffer payloadOf(String object) throws IOException {
        return BlockKind.POINT.payloadOf(BlockReader.bytesOf(store, object, 0, MAX_POINT_BYTES), object);
    }

    /**
     * Stores a point unless its name is taken, and returns whether the store has this one.
     *
     * @param terms one, or none for the form of releases up to 1.1.0
     */
    public boolean publish(RestorePoint point, PointTerms... terms) throws IOException {
        List<ByteBuffer> payload = BlockWriter
                .encode(Stream.<MessageLite>concat(Stream.of(point), Stream.of(terms)).toList());
        store.putIfAbsent(PointName.of(point).objectName(),
                new JoinedContent(List.of(BlockKind.POINT.header(payload), payload.getFirst())));
        return read(PointName.of(point)).equals(point);
    }

    /** Returns the last of some points of a history that is not later than a time; see {@link PointTimeline}. */
    public Optional<RestorePoint> lastUpTo(List<PointName> history, long timeMs) throws IOException {
        return history.isEmpty() ? Optional.empty() : new PointTimeline(this, history, timeMs).lastUpTo();
    }

    public static PointSummary summaryOf(RestorePoint point) {
        return PointSummary.newBuilder().setName(PointName.of(point).toString())
                .setClusterId(point.getClusterId())
                .setTimeMs(point.getTimeMs()).setTopicCount(point.getTopicCount())
                .setPartitionCount(point.getPartitionCount()).setBytes(point.getRecordBytes())
                .setUploadedBytes(point.getUploadedBytes()).build();
    }
}
