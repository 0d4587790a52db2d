package io.tidemark.broker.backup.store;

import io.tidemark.replication.objectstore.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the points of a history that precede its <em>base</em>, the last one that is as old as the retention time, and
 * the objects that only they need. A point inherits objects only from its predecessor, so no later point needs an
 * object that is as old as the base unless the base does too. A listing supplies only candidates: if it is incomplete,
 * less is deleted.
 */
public record PointExpiry(ObjectStore store) {
    /** The next run deletes further objects. */
    private static final int MAX_DELETIONS = 200_000;

    private static final Pattern DATA_OBJECT = Pattern.compile("data/\\w+/(\\d{12})/([0-9a-f]{16})");
    private static final Logger LOG = LoggerFactory.getLogger(PointExpiry.class);

    /**
     * Deletes what has expired.
     *
     * @param newest a point that this cluster has just completed
     * @param oldestInUse the number of the oldest point that must stay, whatever its age
     * @param horizonMs the earliest time to which a restore must remain possible
     */
    public void run(PointName newest, long oldestInUse, long horizonMs) throws IOException {
        PointCatalog catalog = new PointCatalog(store);
        List<PointName> listed = catalog.list().getOrDefault(newest.history(), List.of()).stream()
                .filter(each -> each.number() <= Math.min(newest.number(), oldestInUse)).toList();
        RestorePoint base = catalog.lastUpTo(listed, horizonMs).orElse(null);
        if (base == null)
            return;
        if (base.getNumber() < newest.number())
            requireSuccession(base, catalog.read(PointName.of(base).next()));
        List<String> objects = unneededObjects(base);
        List<String> points = listed.stream().filter(each -> each.number() < base.getNumber())
                .map(PointName::objectName).toList();
        // In this order, an interruption leaves no point without its objects.
        store.delete(points);
        store.delete(objects);
        if (!points.isEmpty() || !objects.isEmpty())
            LOG.info("Deleted {} restore points before {}, and {} objects", points.size(), PointName.of(base),
                    objects.size());
    }

    /** In a store without conditional writes, a late attempt may have replaced the point that the next one continues. */
    private static void requireSuccession(RestorePoint base, RestorePoint next) throws IOException {
        if (next.hasParentAttempt() && next.getParentAttempt() != base.getAttempt())
            throw new IOException(
                    "The restore point " + PointName.of(next) + " does not continue its predecessor.");
    }

    private List<String> unneededObjects(RestorePoint base) throws IOException {
        long[] needed = objectsOf(base);
        List<String> unneeded = new ArrayList<>();
        store.list(BlockReader.folderOf(base.getHistory()), object -> {
            Matcher name = DATA_OBJECT.matcher(object.name());
            if (name.matches() && Long.parseLong(name.group(1)) <= base.getNumber()
                    && unneeded.size() < MAX_DELETIONS
                    && Arrays.binarySearch(needed, HexFormat.fromHexDigitsToLong(name.group(2))) < 0)
                unneeded.add(object.name());
        });
        return unneeded;
    }

    /** Returns the sorted ids of all objects that a point refers to; 2 MB for each TB of records. */
    private long[] objectsOf(RestorePoint point) throws IOException {
        if (!point.getUnknownFields().asMap().isEmpty())
            throw new IOException(
                    "The restore point " + PointName.of(point) + " has parts of a later release.");
        LongStream.Builder ids = LongStream.builder();
        Stream.of(point.getTopicsList(), point.getLogsList(), point.getOffsetsList(), point.getSettingsList(),
                point.getSecretsList())
                .flatMap(List::stream).forEach(each -> ids.accept(each.getObject()));
        BlockReader blocks = new BlockReader(store, point.getHistory());
        blocks.forEachLog(point, log -> {
            for (LogExtent extent : log.getExtentsList()) {
                ids.accept(extent.getBlock().getObject());
                blocks.expand(extent).forEach(each -> ids.accept(each.getBlock().getObject()));
            }
        });
        return ids.build().sorted().toArray();
    }
}
