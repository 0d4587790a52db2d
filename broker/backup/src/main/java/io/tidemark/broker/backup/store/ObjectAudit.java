package io.tidemark.broker.backup.store;

import io.tidemark.common.metadata.image.LostObjects;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.LongStream;

/**
 * Compares what a point needs with a listing of the store, which shows missing, archived and truncated objects without a
 * download of their records. The listing only supplies suspects: a read confirms each. Used by one thread.
 */
public final class ObjectAudit {
    /** The most reads for a listing that lacks objects which are there. */
    private static final int MAX_SUSPECTS = 4 * LostObjects.MAX_OBJECTS;

    private final BlockReader blocks;
    private final RestorePoint point;

    /** Sorted; for each readable object its id, and its id plus its size. 4 MB for each TB of records. */
    private final long[] listed;
    private final Set<Long> suspects = new HashSet<>();
    private final Set<String> defects = new LinkedHashSet<>();

    public ObjectAudit(ObjectStore store, RestorePoint point) throws IOException {
        this.point = point;
        blocks = new BlockReader(store, point.getHistory());
        LongStream.Builder keys = LongStream.builder();
        store.list(BlockReader.folderOf(point.getHistory()), object -> {
            Matcher name = BlockReader.DATA_OBJECT.matcher(object.name());
            if (name.matches() && !object.isArchived()) {
                long id = HexFormat.fromHexDigitsToLong(name.group(2));
                keys.add(id).add(id + object.size());
            }
        });
        listed = keys.build().sorted().toArray();
    }

    /** Returns a message for each object that cannot be read, as far as the metadata can list them. */
    public List<String> run() throws IOException {
        for (BlockAddress each : BlockReader.listsOf(point))
            check(each, false);
        for (BlockAddress each : point.getLogsList()) {
            try {
                blocks.forEach(BlockKind.LOGS, List.of(each), SavedLog.parser(), this::checkLog);
            } catch (DamagedObjectException e) {
                note(e);
            }
        }
        return List.copyOf(defects);
    }

    private void checkLog(SavedLog log) throws IOException {
        for (LogExtent extent : log.getExtentsList()) {
            if (defects.size() >= LostObjects.MAX_OBJECTS)
                return;
            try {
                for (LogExtent each : blocks.expand(extent))
                    check(each.getBlock(), each.getLayout() == LogExtent.Layout.SEALED);
            } catch (DamagedObjectException e) {
                note(e);
            }
        }
    }

    /** @param isAlone whether the block is all of its object, whose size is known then */
    private void check(BlockAddress block, boolean isAlone) throws IOException {
        long key = block.getObject() + (isAlone ? BlockKind.HEADER_BYTES + block.getLength() : 0);
        if (Arrays.binarySearch(listed, key) >= 0 || suspects.size() >= MAX_SUSPECTS
                || !suspects.add(block.getObject()))
            return;
        try {
            blocks.requirePresent(block);
        } catch (DamagedObjectException e) {
            note(e);
        }
    }

    private void note(DamagedObjectException damage) {
        defects.add(String.valueOf(damage.getMessage()));
    }
}
