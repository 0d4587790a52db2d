package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.ObjectNames.DIVERGED;
import static io.tidemark.replication.tier.ObjectNames.FOREIGN;
import static io.tidemark.replication.tier.ObjectNames.MANIFEST;
import static io.tidemark.replication.tier.ObjectNames.epochOf;

import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * One listing of a partition's folder, and what follows from it. Changes nothing in the store. Methods that read
 * manifests block, and fail with a {@link java.nio.file.NoSuchFileException} if the leader has replaced one since.
 *
 * @param folder the folder's name, with a slash at its end
 * @param names the names of its objects, without the folder, in their order
 */
public record PartitionFolder(ObjectStore store, String folder, List<String> names) {
    /** How many manifests of one leader epoch are looked for by name; a leader deletes each after the next one. */
    private static final int MAX_PROBES = 100;

    public PartitionFolder {
        names = List.copyOf(names);
    }

    /** Lists the objects whose names within a folder begin with {@code prefix}. Blocks. */
    public static PartitionFolder list(ObjectStore store, String folder, String prefix) throws IOException {
        List<String> names = new ArrayList<>();
        store.list(folder + prefix, each -> names.add(each.name().substring(folder.length())));
        return new PartitionFolder(store, folder, names);
    }

    /** Lists only the manifests of a folder, which is enough for {@link #log}. Blocks. */
    public static PartitionFolder manifests(ObjectStore store, String folder) throws IOException {
        return list(store, folder, MANIFEST);
    }

    /**
     * Adds the manifests that the listing may have left out: those of a second listing, and those that are found under the
     * names that would come next. Blocks.
     */
    public PartitionFolder withAllManifests() throws IOException {
        Set<String> all = new TreeSet<>(names);
        PartitionFolder manifests = manifests(store, folder);
        all.addAll(manifests.names);
        Optional<String> last = new PartitionFolder(store, folder, List.copyOf(all)).last(MANIFEST);
        int lastEpoch = last.map(ObjectNames::epochOf).orElse(-1);
        if (last.isPresent())
            probe(lastEpoch, ObjectNames.numberOf(last.get()) + 1, all);
        for (String claim : named(ObjectNames.LEADER)) {
            if (epochOf(claim) > lastEpoch)
                probe(epochOf(claim), 0, all);
        }
        return new PartitionFolder(store, folder, List.copyOf(all));
    }

    private void probe(int leaderEpoch, long firstNumber, Set<String> found) throws IOException {
        for (long number = firstNumber; number < firstNumber + MAX_PROBES; number++) {
            String name = ObjectNames.numbered(MANIFEST, leaderEpoch, number);
            if (!store.exists(folder + name))
                return;
            found.add(name);
        }
    }

    /** The names of the segments that have their batches here, without a suffix. */
    List<String> segments() {
        return names.stream().filter(each -> ObjectNames.isOfSegment(each) && each.endsWith(ObjectNames.LOG))
                .map(each -> each.substring(0, each.length() - ObjectNames.LOG.length())).toList();
    }

    /** The greatest leader epoch in the name of an object; -1 if there is none. */
    public int greatestEpoch() {
        return names.stream().mapToInt(ObjectNames::epochOf).filter(each -> each != FOREIGN).max().orElse(-1);
    }

    List<String> named(String kind) {
        return names.stream().filter(each -> each.startsWith(kind) && epochOf(each) != FOREIGN).toList();
    }

    /** Returns the name of the last object of a kind. */
    Optional<String> last(String kind) {
        return named(kind).stream().reduce((_, later) -> later);
    }

    /** The leader epoch of the manifest that counts; -1 if there is none. */
    public int leaderEpoch() {
        return last(MANIFEST).map(ObjectNames::epochOf).orElse(-1);
    }

    /**
     * Reads the manifest that counts.
     *
     * @throws DamagedObjectException also if there are segments and no manifest: a leader writes one before any segment
     */
    public RemoteLog log() throws IOException {
        Optional<String> last = last(MANIFEST);
        if (last.isEmpty() && !segments().isEmpty())
            throw new DamagedObjectException(
                    "the manifest of " + folder + " is missing, although " + segments().size()
                            + " segments are there");
        return last.isEmpty() ? RemoteLog.EMPTY : Manifest.read(store, folder + last.get());
    }

    /** Returns the names of manifests and of all objects that they list. */
    Set<String> listedBy(List<String> manifests) throws IOException {
        Set<String> listed = new HashSet<>(manifests);
        for (String each : manifests)
            Manifest.read(store, folder + each).segments()
                    .forEach(one -> listed.addAll(ObjectNames.objectsOf(one)));
        return listed;
    }

    /** Returns the names of the {@linkplain FormerLogs former logs}, and of the objects that only these still list. */
    public Set<String> formerObjects() throws IOException {
        Set<String> objects = listedBy(named(ObjectNames.FORMER));
        if (!objects.isEmpty())
            objects.removeAll(listedBy(last(MANIFEST).stream().toList()));
        return objects;
    }

    /**
     * Returns the objects of replaced leaders that no leader will ever list. The present leader is left alone: it may be
     * uploading, and removes its own remains.
     *
     * @param withDiverged whether to include the segments whose records the manifest does not have: those of a history
     *     that an unclean election has ended
     */
    public List<String> orphans(boolean withDiverged) throws IOException {
        int present = leaderEpoch();
        RemoteLog log = log();
        // Until a leader has deleted the object of its predecessor, a successor may still build on that one's manifest.
        List<String> manifests = named(MANIFEST).stream()
                .filter(each -> epochOf(each) == present || names.contains(ObjectNames.leader(epochOf(each))))
                .toList();
        Set<String> kept = listedBy(manifests);
        manifests.forEach(each -> kept.add(ObjectNames.leader(epochOf(each))));
        kept.addAll(formerObjects());
        if (!withDiverged)
            kept.addAll(listedBy(named(DIVERGED)));
        return names.stream().filter(each -> !kept.contains(each))
                .filter(each -> withDiverged || !ObjectNames.isOfSegment(each) || log.supersedes(each))
                .filter(each -> epochOf(each) < present
                        || (each.startsWith(DIVERGED) && epochOf(each) == present))
                .toList();
    }
}
