package io.tidemark.deploy.restore;

import io.tidemark.broker.catalog.Catalog;
import io.tidemark.broker.catalog.CatalogOffsets;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.port.IoAction;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore.IncompleteUpload;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import io.tidemark.replication.objectstore.StoreHealth;
import io.tidemark.replication.tier.ObjectNames;
import io.tidemark.replication.tier.PartitionFolder;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/**
 * Finds the objects that no cluster will read again. Objects with names that no node writes are left alone, and so are
 * topics that are merely unknown: they may be those of another cluster, whose description is lost or not listed.
 */
public final class OrphanSearch {
    private static final Pattern PARTITION = Pattern
            .compile(Pattern.quote(ObjectNames.TOPICS) + "[^/]+/([A-Za-z0-9_-]{22})/\\d+/");

    /** How often the folder of a partition is listed. */
    private static final int MAX_ATTEMPTS = 5;

    /** Objects in one folder, why they can go, and how. */
    public record Orphans(String folder, String reason, List<StoredObject> objects, IoAction removal) {
        public long bytes() {
            return objects.stream().mapToLong(StoredObject::size).sum();
        }
    }

    /**
     * What counts as an orphan.
     *
     * @param writtenBeforeMs incomplete uploads, offsets and heartbeats count only if they are older: an upload may
     *     still run, and a new topic is described later
     * @param withDiverged whether segments of this cluster count whose history an unclean election has ended
     * @param abandoned topics that no cluster has, and that are not wanted any more
     */
    public record Criteria(long writtenBeforeMs, boolean withDiverged, Set<Uuid> abandoned) {}

    /** The topics of the cluster that sweeps. */
    public interface ClusterTopics {
        boolean has(Uuid topicId) throws CommandException;
    }

    private final Catalog catalog;
    private final ClusterTopics topics;
    private final Criteria criteria;
    private final Consumer<String> problems;
    private final List<Orphans> found = new ArrayList<>();
    private final Map<Uuid, String> undescribed = new LinkedHashMap<>();

    public OrphanSearch(Catalog catalog, ClusterTopics topics, Criteria criteria, Consumer<String> problems) {
        this.catalog = catalog;
        this.topics = topics;
        this.criteria = criteria;
        this.problems = problems;
    }

    /** Returns the orphans in the order in which they can be deleted. */
    public List<Orphans> run() throws IOException, CommandException {
        Map<String, List<StoredObject>> folders = byFolder(catalog.list(ObjectNames.TOPICS));
        Map<String, StoredObject> described = catalog.list(Catalog.TOPICS).stream()
                .collect(Collectors.toMap(StoredObject::name, each -> each));
        for (Uuid each : criteria.abandoned) {
            StoredObject description = described.remove(Catalog.nameOf(each));
            if (description != null)
                add(Catalog.TOPICS, "abandoned topic", List.of(description));
        }
        for (Map.Entry<String, List<StoredObject>> each : folders.entrySet()) {
            Matcher parts = PARTITION.matcher(each.getKey());
            if (parts.matches())
                examine(Uuid.fromString(parts.group(1)), each.getKey(), each.getValue(), described.keySet());
        }
        examineCatalog(described.keySet());
        examineUploads();
        return found;
    }

    /** The folders of the topics that were kept although nothing describes them, by their ids. */
    public Map<Uuid, String> undescribed() {
        return undescribed;
    }

    private static Map<String, List<StoredObject>> byFolder(List<StoredObject> objects) {
        return objects.stream().collect(Collectors.groupingBy(
                OrphanSearch::folderOf, LinkedHashMap::new,
                Collectors.toList()));
    }

    private static String folderOf(StoredObject object) {
        return object.name().substring(0, object.name().lastIndexOf('/') + 1);
    }

    private void examine(Uuid topicId, String folder, List<StoredObject> objects, Set<String> described)
            throws IOException, CommandException {
        if (criteria.abandoned.contains(topicId))
            add(folder, "abandoned topic", objects);
        else if (topics.has(topicId))
            examinePartition(folder, objects, criteria.withDiverged);
        else if (described.contains(Catalog.nameOf(topicId)))
            examinePartition(folder, objects, false);
        else
            undescribed.put(topicId, folder.replaceFirst("\\d+/$", ""));
    }

    private void examinePartition(String folder, List<StoredObject> objects, boolean withDiverged)
            throws IOException {
        PartitionFolder listing = new PartitionFolder(catalog.store(), folder,
                objects.stream().map(each -> each.name().substring(folder.length())).toList());
        try {
            Set<String> orphans = new HashSet<>(orphansOf(listing, withDiverged));
            add(folder, "in no manifest",
                    objects.stream().filter(each -> orphans.contains(each.name().substring(folder.length())))
                            .toList());
        } catch (DamagedObjectException e) {
            problems.accept("Left out " + folder + ": " + e.getMessage());
        } catch (NoSuchFileException replaced) {
            problems.accept(
                    "Left out " + folder + ": its leader is changing it all the time; try again later");
        }
    }

    /** A busy leader has replaced its manifest since the whole store was listed. */
    private List<String> orphansOf(PartitionFolder listing, boolean withDiverged) throws IOException {
        PartitionFolder current = listing;
        for (int attempt = 1; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                return current.orphans(withDiverged);
            } catch (NoSuchFileException replaced) {
                current = PartitionFolder.list(catalog.store(), listing.folder(), "");
            }
        }
        return current.orphans(withDiverged);
    }

    /** Finds the offsets and heartbeats of clusters none of whose topics is described any more. */
    private void examineCatalog(Set<String> described) throws IOException {
        Map<String, List<String>> topicIds = new HashMap<>();
        catalog.offsets(_ -> {}).forEach((name, offsets) -> topicIds.put(name,
                offsets.offsets().stream().map(CatalogOffsets.Commit::topicId).distinct().toList()));
        catalog.heartbeats(_ -> {}).forEach((name, heartbeat) -> topicIds.put(name, heartbeat.topicIds()));
        Set<String> obsolete = new HashSet<>();
        for (Map.Entry<String, List<String>> each : topicIds.entrySet()) {
            if (areAllGone(each.getValue(), described))
                obsolete.add(each.getKey());
        }
        add(Catalog.FOLDER, "only of deleted topics", catalog.list(Catalog.FOLDER).stream()
                .filter(each -> obsolete.contains(each.name()) && isOld(each)).toList());
    }

    /** A description that the listing lacks is looked for by its name. */
    private boolean areAllGone(List<String> topicIds, Set<String> described) throws IOException {
        for (String text : topicIds) {
            boolean isAbandoned = criteria.abandoned.stream().anyMatch(each -> each.toString().equals(text));
            boolean hasObjects = undescribed.keySet().stream().anyMatch(each -> each.toString().equals(text));
            String description = Catalog.TOPICS + text;
            if (!isAbandoned
                    && (hasObjects || described.contains(description) || catalog.store().exists(description)))
                return false;
        }
        return true;
    }

    /** Finds the parts of segments whose brokers have died while they uploaded them. Listing these is a right of its own. */
    private void examineUploads() {
        try {
            for (IncompleteUpload each : catalog.store().incompleteUploads(ObjectNames.TOPICS)) {
                if (isOld(each.parts()))
                    found.add(new Orphans(folderOf(each.parts()), "incomplete upload", List.of(each.parts()),
                            each.abort()));
            }
        } catch (IOException e) {
            problems.accept(
                    "Left out incomplete uploads, which cannot be listed: " + StoreHealth.describe(e));
        }
    }

    private boolean isOld(StoredObject object) {
        return object.modifiedMs() <= criteria.writtenBeforeMs;
    }

    private void add(String folder, String reason, List<StoredObject> objects) {
        if (!objects.isEmpty())
            found.add(new Orphans(folder, reason, objects,
                    () -> catalog.store().delete(objects.stream().map(StoredObject::name).toList())));
    }
}
