package io.tidemark.broker.backup.store;

import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the points of a history that precede its <em>base</em>, the last one that is as old as the retention time, and
 * the objects that only they need. A point inherits objects only from its predecessor, so no later point needs an
 * object that is as old as the base unless the base does too. A listing supplies only candidates: if it is incomplete,
 * less is deleted. {@link KeptPoints} stay with their objects.
 */
public record PointExpiry(ObjectStore store) {
    /** The next run deletes further objects. */
    private static final int MAX_DELETIONS = 200_000;

    private static final Logger LOG = LoggerFactory.getLogger(PointExpiry.class);

    /**
     * What a run has done.
     *
     * @param oldestKept the number of the base; 0 if there is none
     */
    public record ExpiryResult(long oldestKept, boolean hasDeleted) {}

    /**
     * Deletes what has expired.
     *
     * @param newest the last point of a history that this cluster writes
     * @param lastExpired the highest number that the base may have
     */
    public ExpiryResult run(PointName newest, long lastExpired) throws IOException {
        PointCatalog catalog = new PointCatalog(store);
        List<Long> kept = new KeptPoints(catalog).before(newest);
        List<PointName> listed = catalog.list().getOrDefault(newest.history(), List.of()).stream()
                .filter(each -> each.number() <= Math.min(newest.number(), lastExpired)
                        && !kept.contains(each.number()))
                .toList();
        RestorePoint base = null;
        for (int i = listed.size() - 1; i >= 0 && base == null; i--)
            base = catalog.findIntact(listed.get(i)).orElse(null);
        return base == null ? new ExpiryResult(0, false)
                : new ExpiryResult(base.getNumber(), deleteBefore(base, newest, listed, kept));
    }

    private boolean deleteBefore(RestorePoint base, PointName newest, List<PointName> listed, List<Long> kept)
            throws IOException {
        if (base.getNumber() < newest.number())
            requireSuccession(base, new PointCatalog(store).read(PointName.of(base).next()));
        List<String> objects = unneededObjects(base, kept);
        List<String> points = listed.stream().filter(each -> each.number() < base.getNumber())
                .map(PointName::objectName).toList();
        // In this order, an interruption leaves no point without its objects.
        store.delete(points);
        store.delete(objects);
        if (!points.isEmpty())
            new RetentionChanges(store, base.getHistory()).deleteBefore(base.getNumber());
        if (points.isEmpty() && objects.isEmpty())
            return false;
        LOG.info("Deleted {} restore points before {}, and {} objects", points.size(), PointName.of(base),
                objects.size());
        return true;
    }

    /** Deletes what failed attempts at a point have uploaded, and returns whether there was anything. */
    public boolean discardUploads(PointName unfinished) throws IOException {
        List<String> uploads = new ArrayList<>();
        store.list(BlockReader.folderOf(unfinished.history()), object -> {
            Matcher name = BlockReader.DATA_OBJECT.matcher(object.name());
            if (name.matches() && Long.parseLong(name.group(1)) == unfinished.number()
                    && uploads.size() < MAX_DELETIONS)
                uploads.add(object.name());
        });
        if (uploads.isEmpty() || new PointCatalog(store).has(unfinished))
            return false;
        store.delete(uploads);
        LOG.info("Deleted {} objects of failed attempts at the restore point {}", uploads.size(), unfinished);
        return true;
    }

    /** In a store without conditional writes, a late attempt may have replaced the point that the next one continues. */
    private static void requireSuccession(RestorePoint base, RestorePoint next) throws IOException {
        if (next.hasParentAttempt() && next.getParentAttempt() != base.getAttempt())
            throw new IOException(
                    "The restore point " + PointName.of(next) + " does not continue its predecessor.");
    }

    private List<String> unneededObjects(RestorePoint base, List<Long> kept) throws IOException {
        long[] needed = withObjectsOfKept(objectsOf(base), base, kept);
        List<String> unneeded = new ArrayList<>();
        store.list(BlockReader.folderOf(base.getHistory()), object -> {
            Matcher name = BlockReader.DATA_OBJECT.matcher(object.name());
            if (name.matches() && Long.parseLong(name.group(1)) <= base.getNumber()
                    && unneeded.size() < MAX_DELETIONS
                    && Arrays.binarySearch(needed, HexFormat.fromHexDigitsToLong(name.group(2))) < 0)
                unneeded.add(object.name());
        });
        return unneeded;
    }

    private long[] withObjectsOfKept(long[] ofBase, RestorePoint base, List<Long> kept) throws IOException {
        long[] ids = ofBase;
        for (long number : kept.stream().filter(each -> each < base.getNumber()).toList()) {
            PointName name = new PointName(base.getHistory(), number);
            try {
                ids = LongStream
                        .concat(Arrays.stream(ids),
                                Arrays.stream(objectsOf(new PointCatalog(store).read(name))))
                        .sorted().distinct().toArray();
            } catch (DamagedObjectException e) {
                throw new IOException(
                        e.getMessage() + " The restore point " + name + " does not expire, and needs it:"
                                + " put it back, or delete " + name.objectName() + ".",
                        e);
            }
        }
        return ids;
    }

    /** Returns the sorted ids of all objects that a point refers to; 2 MB for each TB of records. */
    private long[] objectsOf(RestorePoint point) throws IOException {
        if (!point.getUnknownFields().asMap().isEmpty())
            throw new IOException(
                    "The restore point " + PointName.of(point) + " has parts of a later release.");
        LongStream.Builder ids = LongStream.builder();
        BlockReader.listsOf(point).forEach(each -> ids.accept(each.getObject()));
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
