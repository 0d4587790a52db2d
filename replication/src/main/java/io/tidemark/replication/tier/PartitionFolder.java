package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.ObjectNames.DIVERGED;
import static io.tidemark.replication.tier.ObjectNames.FOREIGN;
import static io.tidemark.replication.tier.ObjectNames.MANIFEST;
import static io.tidemark.replication.tier.ObjectNames.epochOf;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One listing of a partition's folder, and what follows from it. Changes nothing in the store. Methods that read
 * manifests block, and fail with a {@link java.nio.file.NoSuchFileException} if the leader has replaced one since.
 *
 * @param folder the folder's name, with a slash at its end
 * @param names the names of its objects, without the folder, in their order
 */
public record PartitionFolder(ObjectStore store, String folder, List<String> names) {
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

    /** Reads the manifest that counts. */
    public RemoteLog log() throws IOException {
        Optional<String> last = last(MANIFEST);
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

    /**
     * Returns the objects of replaced leaders that no leader will ever list. The present leader is left alone: it may be
     * uploading, and removes its own remains.
     *
     * @param withDiverged whether to include the segments whose history an unclean election has ended
     */
    public List<String> orphans(boolean withDiverged) throws IOException {
        int present = leaderEpoch();
        // Until a leader has deleted the object of its predecessor, a successor may still build on that one's manifest.
        List<String> manifests = named(MANIFEST).stream()
                .filter(each -> epochOf(each) == present || names.contains(ObjectNames.leader(epochOf(each))))
                .toList();
        Set<String> kept = listedBy(manifests);
        manifests.forEach(each -> kept.add(ObjectNames.leader(epochOf(each))));
        if (!withDiverged)
            kept.addAll(listedBy(named(DIVERGED)));
        return names.stream().filter(each -> !kept.contains(each))
                .filter(each -> epochOf(each) < present
                        || (each.startsWith(DIVERGED) && epochOf(each) == present))
                .toList();
    }
}
