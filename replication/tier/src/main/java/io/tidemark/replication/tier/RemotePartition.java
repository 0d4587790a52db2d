package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.ObjectNames.DIVERGED;
import static io.tidemark.replication.tier.ObjectNames.FORMER;
import static io.tidemark.replication.tier.ObjectNames.LEADER;
import static io.tidemark.replication.tier.ObjectNames.MANIFEST;
import static io.tidemark.replication.tier.ObjectNames.OWNER;
import static io.tidemark.replication.tier.ObjectNames.epochOf;

import io.tidemark.common.port.Clock;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.ReplacedLeaderException;
import io.tidemark.replication.objectstore.StoreWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the objects of one partition as its leader, in one leader epoch. A change counts when its manifest is stored and
 * no later leader had begun by then; only after that is anything deleted. A successor begins first and reads then, so it
 * finds each change that has counted. That no manifest lists a segment is never enough to delete it: its records must be
 * known to be elsewhere, or to have expired. Used by one thread at a time; blocks.
 */
public final class RemotePartition {
    private static final Logger LOG = LoggerFactory.getLogger(RemotePartition.class);
    private static final int CLAIM_OBJECTS = 2;

    /** The leader's own log when it begins. */
    public record LocalLog(long startOffset, long endOffset, LeaderEpochs epochs) {
        /** Returns the log of a leader that has no records, and continues after all that the store has. */
        public static LocalLog none() {
            return new LocalLog(Long.MAX_VALUE, Long.MAX_VALUE, new LeaderEpochs());
        }

        boolean isNone() {
            return startOffset == Long.MAX_VALUE;
        }

        /** As {@link RemoteLog#supersedes}. */
        boolean supersedes(String object) {
            long offset = ObjectNames.baseOffsetOf(object);
            return offset >= startOffset && offset < endOffset && epochs.epochFor(offset) <= epochOf(object);
        }
    }

    private final ObjectStore store;
    private final StoreWriter writer;
    private final Clock clock;
    private final TopicIdPartition partition;
    private final int leaderEpoch;
    private final String folder;
    private final PartitionClaim claim;
    private LocalLog local = LocalLog.none();
    private FormerLogs former = FormerLogs.NONE;

    /** The number of the next manifest of this leader epoch. */
    private long nextNumber;

    /** The last manifest that has counted, and its name. */
    private RemoteLog saved = RemoteLog.EMPTY;
    private String manifest = "";

    /** Objects that the last change has made obsolete. */
    private final List<String> obsolete = new ArrayList<>();

    /** Whether a request has failed, so that only a listing shows which objects there are. */
    private boolean mayHaveOrphans;

    public RemotePartition(ObjectStore store, StoreWriter writer, Clock clock, RemoteLocation location,
            int leaderEpoch) {
        this.store = store;
        this.writer = writer;
        this.clock = clock;
        this.partition = location.partition();
        this.leaderEpoch = leaderEpoch;
        this.folder = location.folder();
        this.claim = new PartitionClaim(store, writer, folder, leaderEpoch);
    }

    String folder() {
        return folder;
    }

    /**
     * Begins this leader epoch in the store, and reads what is there. From then on earlier leaders cannot save anything:
     * one that was paused would otherwise take for stored what this one does not know of, and delete its own copy. Writes a
     * manifest of this epoch, so that one which an earlier leader still writes never counts.
     *
     * @param usable returns the part of what is there that this leader continues
     * @throws ReplacedLeaderException if a later leader or another cluster owns the partition
     * @throws DamagedObjectException if the manifest is lost or damaged
     */
    public RemoteLog load(LocalLog own, UnaryOperator<RemoteLog> usable) throws IOException {
        try {
            PartitionFolder listing = begin(own.isNone());
            RemoteLog found = new FolderRepair(partition, listing).withLaterSegments(listing.log(),
                    own.startOffset);
            keepFormer(listing, found);
            RemoteLog log = usable.apply(found);
            if (!found.isEmpty() && log.endOffset() < found.endOffset())
                keepDiverged(new RemoteLog(log.endOffset(), found.segmentsFrom(log.endOffset())));
            write(log);
            local = own;
            obsolete.clear();
            mayHaveOrphans = listing.names().size() > CLAIM_OBJECTS;
            return log;
        } catch (DamagedObjectException e) {
            throw withRemedy(e);
        }
    }

    private void keepFormer(PartitionFolder listing, RemoteLog found) throws IOException {
        long nowMs = clock.wallMs();
        long untilMs = writer.mayBeCopyUntilMs();
        former = FormerLogs.in(listing, nowMs);
        if (untilMs <= nowMs || found.isEmpty() || FormerLogs.isIn(listing, untilMs))
            return;
        String name = FormerLogs.name(leaderEpoch, untilMs);
        Manifest.write(store, folder + name, partition, found);
        former = former.with(name, found);
    }

    private DamagedObjectException withRemedy(DamagedObjectException damage) {
        return new DamagedObjectException(
                damage.getMessage() + "; put the object back, or run 'tidemark tier repair "
                        + partition.topic() + "'");
    }

    private void requireOwner() throws IOException {
        try {
            claim.requireOwner();
        } catch (DamagedObjectException e) {
            throw withRemedy(e);
        }
    }

    private PartitionFolder begin(boolean mayRestore) throws IOException {
        PartitionFolder listing = claim.acquire(mayRestore).withAllManifests();
        listing.last(MANIFEST).filter(last -> epochOf(last) == leaderEpoch)
                .ifPresent(last -> nextNumber = Math.max(nextNumber, ObjectNames.numberOf(last) + 1));
        return listing;
    }

    /**
     * Reads what precedes the leader's own log, without a claim and without writing anything. Whoever owns the partition
     * now, these records were uploaded before the two parted. Returns nothing if the store does not reach that far.
     */
    Optional<RemoteLog> view(long localStartOffset) throws IOException {
        // A leader that was merely succeeded must not serve records again that its own cluster has deleted.
        PartitionFolder formerLogs = isReplacedByCopy() ? PartitionFolder.list(store, folder, FORMER)
                : new PartitionFolder(store, folder, List.of());
        return FormerLogs.longestBefore(localStartOffset, formerLogs,
                PartitionFolder.manifests(store, folder).log());
    }

    private boolean isReplacedByCopy() {
        try {
            writer.requireNotReplaced();
            return false;
        } catch (ReplacedLeaderException replaced) {
            return true;
        }
    }

    /** Lists segments that this leader does not use in a manifest of their own, so that an operator can find them. */
    private void keepDiverged(RemoteLog lost) throws IOException {
        String name = folder + ObjectNames.numbered(DIVERGED, leaderEpoch, nextNumber);
        Manifest.write(store, name, partition, lost);
        LOG.warn(
                "{}: the remote storage has records from offset {} to {} that this leader has never had. They are not"
                        + " read any more; {} lists them until \"tidemark tier sweep --diverged\" deletes them",
                partition,
                lost.startOffset(), lost.endOffset() - 1, name);
    }

    /**
     * Uploads a segment, which no manifest lists yet.
     *
     * @param unique distinguishes it from other attempts
     */
    RemoteSegment upload(SegmentCopy segment, int unique) throws IOException {
        requireOwner();
        try {
            return segment.upload(store, folder,
                    ObjectNames.segment(segment.baseOffset(), leaderEpoch, unique));
        } catch (IOException e) {
            mayHaveOrphans = true;
            throw e;
        }
    }

    /**
     * Stores which segments there are, and returns the argument.
     *
     * @throws ReplacedLeaderException if a later leader has begun, which may not have read this
     */
    public RemoteLog save(RemoteLog log) throws IOException {
        try {
            write(log);
            return log;
        } catch (DamagedObjectException e) {
            throw withRemedy(e);
        }
    }

    private void write(RemoteLog log) throws IOException {
        String name = ObjectNames.numbered(MANIFEST, leaderEpoch, nextNumber++);
        try {
            Manifest.write(store, folder + name, partition, log);
            claim.requireLast();
        } catch (IOException e) {
            mayHaveOrphans = true;
            throw e;
        }
        Set<String> listed = objectsOf(log);
        objectsOf(saved).stream().filter(each -> !listed.contains(each)).sorted().forEach(obsolete::add);
        obsolete.add(manifest);
        saved = log;
        manifest = name;
    }

    private static Set<String> objectsOf(RemoteLog log) {
        Set<String> names = new HashSet<>();
        log.segments().forEach(each -> names.addAll(ObjectNames.objectsOf(each)));
        return names;
    }

    // ---- deleting

    /** Whether {@link #deleteUnlisted} has something to do. */
    boolean hasUnlisted() {
        return mayHaveOrphans || !obsolete.isEmpty() || hasFormerExpired();
    }

    private boolean hasFormerExpired() {
        return clock.wallMs() >= former.untilMs();
    }

    /** Deletes what the manifest does not list: earlier manifests and their segments, and remains of failed uploads. */
    void deleteUnlisted() throws IOException {
        List<String> names = mayHaveOrphans || hasFormerExpired() ? findOrphans() : List.copyOf(obsolete);
        obsolete.clear();
        mayHaveOrphans = true;
        delete(names.stream().filter(each -> !former.objects().contains(each)).toList());
        mayHaveOrphans = false;
    }

    private List<String> findOrphans() throws IOException {
        requireOwner();
        // A manifest whose upload seemed to fail may be there, and must not be the last one when its segments go.
        if (!manifest.equals(ObjectNames.numbered(MANIFEST, leaderEpoch, nextNumber - 1)))
            save(saved);
        PartitionFolder listing = claim.list();
        if (!listing.names().contains(manifest)) {
            save(saved); // it is lost, or the listing is incomplete
            listing = claim.list();
        }
        former = FormerLogs.in(listing, clock.wallMs());
        Set<String> kept = listing.listedBy(listing.named(DIVERGED));
        kept.addAll(objectsOf(saved));
        kept.addAll(List.of(manifest, ObjectNames.leader(leaderEpoch)));
        return ownAndEarlier(listing).stream().filter(each -> !kept.contains(each) && isRedundant(each))
                .toList();
    }

    private boolean isRedundant(String unlisted) {
        return !ObjectNames.isOfSegment(unlisted) || epochOf(unlisted) == leaderEpoch
                || saved.supersedes(unlisted)
                || local.supersedes(unlisted);
    }

    private List<String> ownAndEarlier(PartitionFolder listing) {
        return listing.names().stream().filter(each -> epochOf(each) <= leaderEpoch).toList();
    }

    /**
     * Deletes all objects, because the topic was deleted or does not use the store any more. A successor that uses it again
     * finds either all of the segments or none. If there are {@link FormerLogs}, only the manifest becomes empty.
     */
    void deleteAll(long localStartOffset) throws IOException {
        former = FormerLogs.NONE;
        if (!store.exists(folder + OWNER) && PartitionFolder.list(store, folder, LEADER).names().isEmpty())
            return;
        PartitionFolder listing = begin(false);
        keepFormer(listing, writer.mayBeCopyUntilMs() > clock.wallMs() ? listing.log() : RemoteLog.EMPTY);
        List<String> before = new ArrayList<>(ownAndEarlier(listing));
        save(new RemoteLog(localStartOffset, List.of()));
        obsolete.clear();
        if (!former.objects().isEmpty())
            return;
        String leader = ObjectNames.leader(leaderEpoch);
        before.remove(leader);
        delete(before);
        delete(List.of(manifest));
        delete(List.of(leader, OWNER));
    }

    /** Returns in how many milliseconds {@link #deleteAll} can delete what it has left; nothing if it has left nothing. */
    OptionalLong untilFormerExpiresMs() {
        return former.objects().isEmpty() ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, former.untilMs() - clock.wallMs()));
    }

    /** Deletes manifests first, so that each one that exists has all of its segments. */
    private void delete(Collection<String> names) throws IOException {
        for (boolean manifests : List.of(true, false)) {
            List<String> some = names.stream()
                    .filter(each -> (each.startsWith(MANIFEST) || each.startsWith(FORMER)) == manifests)
                    .map(each -> folder + each).toList();
            if (!some.isEmpty())
                store.delete(some);
        }
    }
}
