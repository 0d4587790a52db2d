package io.tidemark.replication.tier;

import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.ReplacedLeaderException;
import io.tidemark.replication.objectstore.StoreHealth;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares the objects in a partition's folder with the segments that its leader knows. Changes nothing; blocks. */
record SegmentVerifier(ObjectStore store, String folder, int leaderEpoch) {
    /** Returns a part of each segment whose objects a listing lacks, or shows too short. */
    List<SegmentPart> findSuspects(RemoteLog log) throws IOException {
        Map<String, Integer> lacking = new HashMap<>();
        for (RemoteSegment each : log.segments()) {
            lacking.put(folder + each.name() + ObjectNames.LOG, each.size());
            lacking.put(folder + each.name() + ObjectNames.INDEX, 1);
        }
        store.list(folder, listed -> lacking.computeIfPresent(listed.name(),
                (_, minBytes) -> listed.size() >= minBytes ? null : minBytes));
        return log.segments().stream()
                .filter(each -> lacking.containsKey(folder + each.name() + ObjectNames.LOG)
                        || lacking.containsKey(folder + each.name() + ObjectNames.INDEX))
                .map(each -> new SegmentPart(each, SegmentPart.LAST_CHUNK)).toList();
    }

    /**
     * Downloads a part, and returns what is wrong with it.
     *
     * @throws ReplacedLeaderException if an object is missing that a later leader may have deleted
     */
    Optional<String> findDamage(SegmentPart part, long logStartOffset) throws IOException {
        try {
            download(part, logStartOffset);
            return Optional.empty();
        } catch (DamagedObjectException e) {
            return Optional.of(StoreHealth.describe(e));
        } catch (NoSuchFileException e) {
            if (PartitionFolder.manifests(store, folder).leaderEpoch() > leaderEpoch)
                throw (IOException) new ReplacedLeaderException(folder + ObjectNames.MANIFEST).initCause(e);
            return Optional.of("missing object " + e.getFile());
        }
    }

    private void download(SegmentPart part, long logStartOffset) throws IOException {
        SegmentIndex index = SegmentIndex.read(store, folder, part.segment());
        int number = Math.min(part.chunk(), index.chunks().size() - 1);
        if (number >= 0)
            DownloadedBatches.read(store, folder, new SegmentPart(part.segment(), number), index,
                    logStartOffset,
                    ByteBuffer.allocate(index.chunks().get(number).size()));
    }
}
