package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.ObjectNames.DIVERGED;
import static io.tidemark.replication.tier.ObjectNames.LEADER;
import static io.tidemark.replication.tier.ObjectNames.MANIFEST;
import static io.tidemark.replication.tier.ObjectNames.epochOf;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the objects of one partition as its leader, in one leader epoch. A change counts when its manifest is stored and
 * no later leader had begun by then; only after that is anything deleted. A successor begins first and reads then, so it
 * finds each change that has counted. Used by one thread at a time; blocks.
 */
public final class RemotePartition {
    private static final Logger LOG = LoggerFactory.getLogger(RemotePartition.class);
    private static final byte[] EMPTY_OBJECT = {'{', '}'};

    private final ObjectStore store;
    private final TopicIdPartition partition;
    private final int leaderEpoch;
    private final String folder;

    /** The number of the next manifest of this leader epoch. */
    private long nextNumber;

    /** The last manifest that has counted, and its name. */
    private RemoteLog saved = RemoteLog.EMPTY;
    private String manifest = "";

    /** Objects that the last change has made obsolete. */
    private final List<String> obsolete = new ArrayList<>();

    /** Whether a request has failed, so that only a listing shows which objects there are. */
    private boolean mayHaveOrphans;

    public RemotePartition(ObjectStore store, TopicIdPartition partition, int leaderEpoch) {
        this.store = store;
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.folder = ObjectNames.folderOf(partition);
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
     * @throws ReplacedLeaderException if a later leader has begun
     */
    public RemoteLog load(UnaryOperator<RemoteLog> usable) throws IOException {
        PartitionFolder listing = begin();
        RemoteLog found = listing.log();
        RemoteLog log = usable.apply(found);
        if (!found.isEmpty() && log.endOffset() < found.endOffset())
            keepDiverged(new RemoteLog(log.endOffset(), found.segmentsFrom(log.endOffset())));
        save(log);
        obsolete.clear();
        mayHaveOrphans = listing.names().size() > 1;
        return log;
    }

    private PartitionFolder begin() throws IOException {
        store.put(folder + ObjectNames.leader(leaderEpoch), Contents.of(ByteBuffer.wrap(EMPTY_OBJECT)));
        PartitionFolder listing = PartitionFolder.list(store, folder, "");
        requireLeader(listing);
        listing.last(MANIFEST).filter(last -> epochOf(last) == leaderEpoch)
                .ifPresent(last -> nextNumber = Math.max(nextNumber, ObjectNames.numberOf(last) + 1));
        return listing;
    }

    private void requireLeader(PartitionFolder listing) throws ReplacedLeaderException {
        Optional<String> last = listing.last(LEADER);
        if (last.isPresent() && epochOf(last.get()) > leaderEpoch)
            throw new ReplacedLeaderException(folder + last.get());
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
        String name = ObjectNames.numbered(MANIFEST, leaderEpoch, nextNumber++);
        try {
            Manifest.write(store, folder + name, partition, log);
            requireLeader(PartitionFolder.list(store, folder, LEADER));
        } catch (IOException e) {
            mayHaveOrphans = true;
            throw e;
        }
        Set<String> listed = objectsOf(log);
        objectsOf(saved).stream().filter(each -> !listed.contains(each)).sorted().forEach(obsolete::add);
        obsolete.add(manifest);
        saved = log;
        manifest = name;
        return log;
    }

    private static Set<String> objectsOf(RemoteLog log) {
        Set<String> names = new HashSet<>();
        log.segments().forEach(each -> names.addAll(ObjectNames.objectsOf(each)));
        return names;
    }

    // ---- deleting

    /** Whether {@link #deleteUnlisted} has something to do. */
    boolean hasUnlisted() {
        return mayHaveOrphans || !obsolete.isEmpty();
    }

    /** Deletes what the manifest does not list: earlier manifests and their segments, and remains of failed uploads. */
    void deleteUnlisted() throws IOException {
        List<String> names = mayHaveOrphans ? findOrphans() : List.copyOf(obsolete);
        obsolete.clear();
        mayHaveOrphans = true;
        delete(names);
        mayHaveOrphans = false;
    }

    private List<String> findOrphans() throws IOException {
        PartitionFolder listing = PartitionFolder.list(store, folder, "");
        requireLeader(listing);
        // A manifest whose upload seemed to fail may be there, and must not be the last one when its segments go.
        if (!manifest.equals(ObjectNames.numbered(MANIFEST, leaderEpoch, nextNumber - 1)))
            save(saved);
        Set<String> kept = listing.listedBy(listing.named(DIVERGED));
        kept.addAll(objectsOf(saved));
        kept.addAll(List.of(manifest, ObjectNames.leader(leaderEpoch)));
        return ownAndEarlier(listing).stream().filter(each -> !kept.contains(each)).toList();
    }

    private List<String> ownAndEarlier(PartitionFolder listing) {
        return listing.names().stream().filter(each -> epochOf(each) <= leaderEpoch).toList();
    }

    /**
     * Deletes all objects, because the topic was deleted or does not use the store any more. A successor that uses it again
     * finds either all of the segments or none.
     */
    void deleteAll() throws IOException {
        if (PartitionFolder.list(store, folder, LEADER).names().isEmpty())
            return;
        List<String> before = new ArrayList<>(ownAndEarlier(begin()));
        save(RemoteLog.EMPTY);
        obsolete.clear();
        String leader = ObjectNames.leader(leaderEpoch);
        before.remove(leader);
        delete(before);
        delete(List.of(manifest));
        delete(List.of(leader));
    }

    private void delete(Collection<String> names) throws IOException {
        if (!names.isEmpty())
            store.delete(names.stream().map(each -> folder + each).toList());
    }
}
