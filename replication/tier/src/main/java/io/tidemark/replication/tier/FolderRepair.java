package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.ObjectNames.DIVERGED;
import static io.tidemark.replication.tier.ObjectNames.LEADER;
import static io.tidemark.replication.tier.ObjectNames.MANIFEST;
import static io.tidemark.replication.tier.ObjectNames.OWNER;
import static io.tidemark.replication.tier.ObjectNames.baseOffsetOf;
import static io.tidemark.replication.tier.ObjectNames.epochOf;

import io.tidemark.common.id.OffsetAndEpoch;
import io.tidemark.common.port.IoAction;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Recovers what the manifests of a partition's folder do not say from the segments themselves. Deletes no segment. Blocks.
 */
public record FolderRepair(TopicIdPartition partition, PartitionFolder listing) {
    /**
     * A repair that is not carried out yet.
     *
     * @param log what the manifest lists afterwards
     */
    public record Plan(RemoteLog log, IoAction change) {}

    /** Lists a partition's folder. */
    public static FolderRepair of(ObjectStore store, RemoteLocation location) throws IOException {
        return new FolderRepair(location.partition(),
                PartitionFolder.list(store, location.folder(), "").withAllManifests());
    }

    /**
     * Adds the whole segments that were uploaded after a manifest was written, as far as they begin below an offset. The
     * manifests that listed them are lost, or their upload was interrupted; either way their records are committed.
     */
    RemoteLog withLaterSegments(RemoteLog found, long belowOffset) throws IOException {
        int manifestEpoch = listing.leaderEpoch();
        List<String> later = listing.segments().stream().filter(each -> epochOf(each) >= manifestEpoch
                && baseOffsetOf(each) >= found.endOffset() && baseOffsetOf(each) < belowOffset).toList();
        Set<String> diverged = later.isEmpty() ? Set.of() : listing.listedBy(listing.named(DIVERGED));
        RemoteLog log = found;
        for (String name : later) {
            if (baseOffsetOf(name) < log.endOffset() || diverged.contains(name + ObjectNames.LOG))
                continue;
            Optional<RemoteSegment> segment = scan(name);
            if (segment.isPresent())
                log = log.with(segment.get(), segment.get().baseOffset());
        }
        return log;
    }

    // ---- what an operator asks for

    /** Plans to replace a manifest that is lost or damaged, and to remove damaged claims; empty if nothing is. */
    public Optional<Plan> rebuild() throws IOException {
        List<String> claims = hasDamagedClaim() ? claims() : List.of();
        try {
            RemoteLog intact = listing.log();
            return claims.isEmpty() ? Optional.empty() : Optional.of(new Plan(intact, () -> delete(claims)));
        } catch (DamagedObjectException lost) {
            RemoteLog log = scanAll();
            return Optional.of(new Plan(log, () -> {
                write(MANIFEST, greatestEpochWithData(), log);
                delete(listing.named(MANIFEST));
                delete(claims);
            }));
        }
    }

    private boolean hasDamagedClaim() throws IOException {
        try {
            PartitionClaim.ownerOf(listing.store(), listing.folder());
            Optional<String> last = listing.last(LEADER);
            if (last.isPresent())
                PartitionClaim.claimantOf(listing.store(), listing.folder() + last.get());
            return false;
        } catch (NoSuchFileException replacedByASuccessor) {
            return false;
        } catch (DamagedObjectException damaged) {
            return true;
        }
    }

    /**
     * Plans to give the folder to a leader that another cluster has displaced. The records from the start of its own log on
     * may be those of the other cluster, so they are listed as diverged. All leader epochs follow the new manifest.
     */
    public Plan takeOver(long localStartOffset) throws IOException {
        RemoteLog found = listing.log();
        RemoteLog kept = FormerLogs.longestBefore(localStartOffset, listing, found)
                .orElse(found.before(localStartOffset));
        List<RemoteSegment> others = found.segmentsFrom(localStartOffset);
        return new Plan(kept, () -> {
            if (!others.isEmpty())
                write(DIVERGED, 0, new RemoteLog(localStartOffset, others));
            write(MANIFEST, 0, kept);
            delete(listing.named(MANIFEST));
            delete(claims());
        });
    }

    private List<String> claims() {
        return Stream.concat(listing.named(LEADER).stream(), Stream.of(OWNER)).toList();
    }

    private int greatestEpochWithData() {
        return Math.max(listing.leaderEpoch(),
                listing.segments().stream().mapToInt(ObjectNames::epochOf).max().orElse(0));
    }

    private void write(String kind, int leaderEpoch, RemoteLog log) throws IOException {
        long number = listing.named(kind).stream().filter(each -> epochOf(each) == leaderEpoch)
                .mapToLong(ObjectNames::numberOf).max().orElse(-1) + 1;
        Manifest.write(listing.store(), listing.folder() + ObjectNames.numbered(kind, leaderEpoch, number),
                partition,
                log);
    }

    private void delete(List<String> names) throws IOException {
        listing.store().delete(names.stream().map(each -> listing.folder() + each).toList());
    }

    // ---- reading segments

    /** Where segments overlap, the one of the later leader counts, and else the one that reaches further. */
    private RemoteLog scanAll() throws IOException {
        Map<String, Long> divergedFrom = divergedFrom();
        List<RemoteSegment> whole = new ArrayList<>();
        for (String name : listing.segments()) {
            long end = divergedFrom.getOrDefault(name, Long.MAX_VALUE);
            if (baseOffsetOf(name) < end)
                scan(name).ifPresent(segment -> whole.add(segment.endingAt(end)));
        }
        whole.sort(Comparator.comparingLong(RemoteSegment::baseOffset)
                .thenComparingInt(each -> -epochOf(each.name()))
                .thenComparingLong(each -> -each.endOffset()));
        List<RemoteSegment> chosen = new ArrayList<>();
        for (RemoteSegment next : whole)
            append(chosen, next);
        return chosen.isEmpty() ? RemoteLog.EMPTY : new RemoteLog(chosen.getFirst().baseOffset(), chosen);
    }

    private static void append(List<RemoteSegment> chosen, RemoteSegment next) {
        RemoteSegment last = chosen.isEmpty() ? null : chosen.getLast();
        if (last != null && next.baseOffset() < last.endOffset()) {
            if (next.endOffset() <= last.endOffset())
                return;
            chosen.removeLast();
            if (last.baseOffset() < next.baseOffset())
                chosen.add(last.endingAt(next.baseOffset()));
        }
        chosen.add(next);
    }

    /** Returns the offset from which each diverged segment does not count. */
    private Map<String, Long> divergedFrom() throws IOException {
        Map<String, Long> offsets = new HashMap<>();
        for (String name : listing.named(DIVERGED)) {
            RemoteLog lost = Manifest.read(listing.store(), listing.folder() + name);
            lost.segments().forEach(each -> offsets.merge(each.name(), lost.startOffset(), Math::min));
        }
        return offsets;
    }

    /** Downloads a segment and checks its batches; returns nothing if it has none. */
    private Optional<RemoteSegment> scan(String name) throws IOException {
        long baseOffset = baseOffsetOf(name);
        StoredObject object = describe(name + ObjectNames.LOG);
        int size = (int) Math.min(Integer.MAX_VALUE, object.size());
        Summary summary = new Summary(baseOffset);
        try {
            SegmentDownload download = new SegmentDownload(listing.store(), listing.folder(),
                    new RemoteSegment(baseOffset, Long.MAX_VALUE, name, size, -1, 0, List.of(), false),
                    baseOffset);
            while (!download.isAtEnd())
                download.next().forEach(summary::add);
        } catch (NoSuchFileException incomplete) {
            throw new DamagedObjectException(
                    "the segment " + listing.folder() + name + " lacks one of its objects");
        }
        return summary.endOffset <= baseOffset ? Optional.empty()
                : Optional.of(new RemoteSegment(baseOffset, summary.endOffset, name, size,
                        summary.maxTimestampMs < 0 ? object.modifiedMs() : summary.maxTimestampMs,
                        object.modifiedMs(), summary.epochs,
                        listing.names().contains(name + ObjectNames.PRODUCERS)));
    }

    private StoredObject describe(String name) throws IOException {
        List<StoredObject> found = new ArrayList<>();
        listing.store().list(listing.folder() + name, found::add);
        if (found.isEmpty())
            throw new NoSuchFileException(listing.folder() + name);
        return found.getFirst();
    }

    /** What a manifest says about the batches of a segment. */
    private static final class Summary {
        final List<OffsetAndEpoch> epochs = new ArrayList<>();
        long endOffset;
        long maxTimestampMs = RecordBatch.NO_TIMESTAMP;

        Summary(long baseOffset) {
            endOffset = baseOffset;
        }

        void add(RecordBatch batch) {
            if (epochs.isEmpty() || batch.leaderEpoch() > epochs.getLast().leaderEpoch())
                epochs.add(new OffsetAndEpoch(endOffset, batch.leaderEpoch()));
            endOffset = Math.max(endOffset, batch.nextOffset());
            if (!batch.isEmptied())
                maxTimestampMs = Math.max(maxTimestampMs, batch.maxOrBaseTimestamp());
        }
    }
}
