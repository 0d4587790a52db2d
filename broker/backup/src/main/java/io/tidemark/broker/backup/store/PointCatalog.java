package io.tidemark.broker.backup.store;

import io.tidemark.common.status.PointSummary;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The restore points in a store. Safe on any thread. */
public record PointCatalog(ObjectStore store) {
    /** Room for the addresses of about 30 GiB of topics, logs and offsets. */
    private static final int MAX_POINT_BYTES = 4 << 20;

    /** Returns the names of the points by history, oldest first. A listing may lack some. */
    public SortedMap<String, List<PointName>> list() throws IOException {
        SortedMap<String, List<PointName>> histories = new TreeMap<>();
        store.list(PointName.POINTS, object -> PointName.ofObject(object.name())
                .ifPresent(
                        name -> histories.computeIfAbsent(name.history(), _ -> new ArrayList<>()).add(name)));
        return histories;
    }

    public boolean has(PointName name) throws IOException {
        return store.exists(name.objectName());
    }

    /** Throws a {@link DamagedObjectException} if the point is missing or damaged. */
    public RestorePoint read(PointName name) throws IOException {
        String object = name.objectName();
        try {
            ByteBuffer payload = BlockKind.POINT.payloadOf(store.read(object, 0, MAX_POINT_BYTES).slice(),
                    object);
            return BlockReader.decode(payload, RestorePoint.parser(), object).stream()
                    .filter(each -> PointName.of(each).equals(name)).findFirst()
                    .orElseThrow(() -> BlockKind.damaged(object, "it has the content of another object"));
        } catch (NoSuchFileException _) {
            throw BlockReader.missing(object);
        }
    }

    /** Returns nothing if the point is missing or damaged. */
    public Optional<RestorePoint> findIntact(PointName name) throws IOException {
        try {
            return Optional.of(read(name));
        } catch (DamagedObjectException _) {
            return Optional.empty();
        }
    }

    /** Stores a point unless its name is taken, and returns whether the store has this one. */
    public boolean publish(RestorePoint point) throws IOException {
        List<ByteBuffer> payload = BlockWriter.encode(List.of(point));
        store.putIfAbsent(PointName.of(point).objectName(),
                new JoinedContent(List.of(BlockKind.POINT.header(payload), payload.getFirst())));
        return read(PointName.of(point)).equals(point);
    }

    /** Returns the last intact point of a history that is not later than a time, by a binary search. */
    public Optional<RestorePoint> lastUpTo(List<PointName> history, long timeMs) throws IOException {
        List<PointName> candidates = new ArrayList<>(history);
        Optional<RestorePoint> last = Optional.empty();
        while (!candidates.isEmpty()) {
            int middle = candidates.size() / 2;
            Optional<RestorePoint> point = findIntact(candidates.get(middle));
            if (point.isEmpty()) {
                candidates.remove(middle);
            } else if (point.get().getTimeMs() > timeMs) {
                candidates.subList(middle, candidates.size()).clear();
            } else {
                last = point;
                candidates.subList(0, middle + 1).clear();
            }
        }
        return last;
    }

    public static PointSummary summaryOf(RestorePoint point) {
        return PointSummary.newBuilder().setName(PointName.of(point).toString())
                .setClusterId(point.getClusterId())
                .setTimeMs(point.getTimeMs()).setTopicCount(point.getTopicCount())
                .setPartitionCount(point.getPartitionCount()).setBytes(point.getRecordBytes())
                .setUploadedBytes(point.getUploadedBytes()).build();
    }
}
