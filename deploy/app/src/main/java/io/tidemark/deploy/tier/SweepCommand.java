package io.tidemark.deploy.tier;

import io.tidemark.broker.catalog.Catalog;
import io.tidemark.broker.catalog.CatalogTopic;
import io.tidemark.cli.Converters;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.system.SystemClock;
import io.tidemark.deploy.restore.OrphanSearch;
import io.tidemark.deploy.restore.OrphanSearch.Orphans;
import io.tidemark.deploy.restore.StoredTopics;
import io.tidemark.replication.objectstore.ObjectStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Finds and deletes the objects in remote storage that nothing refers to. */
@Command(name = "sweep", description = "Deletes orphaned objects in remote storage: remains of interrupted uploads, and "
        + "topics that you abandon. Without --yes it only shows what would be deleted.", footer = {
            "", "Examples:", "  tidemark tier sweep --dry-run", "  tidemark tier sweep --yes",
            "  tidemark tier sweep --abandon old-orders --yes"})
final class SweepCommand extends StoreCommand {
    private static final Pattern TOPIC_ID = Pattern.compile("[A-Za-z0-9_-]{21}[AQgw]");

    @Option(names = "--min-age", paramLabel = "DURATION", defaultValue = "1h", converter = Converters.ToDuration.class, description = "Leave "
            + "younger incomplete uploads, and younger offsets and heartbeats of deleted topics. Default: ${DEFAULT-VALUE}.")
    private Duration minAge;

    @Option(names = "--diverged", description = "Also delete the segments whose history an unclean election has ended.")
    private boolean withDiverged;

    @Option(names = "--abandon", paramLabel = "TOPIC", description = "Also delete a topic that no cluster has; its name "
            + "or id. May be repeated.")
    private List<String> abandoned = List.of();

    @Option(names = "--dry-run", description = "Show what would be deleted, but delete nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Confirm the permanent deletion.")
    private boolean isSure;

    @Option(names = "--json", description = "One JSON object per line for each object in the store.")
    private boolean json;

    @Override
    void run(ClusterClient cluster, ObjectStore store) throws CommandException, IOException {
        Catalog catalog = new Catalog(store);
        StoredTopics topics = new StoredTopics(cluster, catalog, problems::add);
        OrphanSearch.Criteria criteria = new OrphanSearch.Criteria(
                SystemClock.INSTANCE.wallMs() - minAge.toMillis(),
                withDiverged, abandonedIds(topics));
        OrphanSearch search = new OrphanSearch(catalog, topics::isInCluster, criteria, problems::add);
        List<Orphans> orphans = search.run();
        for (Orphans each : deletes() ? orphans : List.<Orphans>of())
            each.removal().run();
        print(orphans);
        nameRestorable(topics, criteria.abandoned());
        search.undescribed()
                .forEach((id, folder) -> err().println(ConsoleText.sanitize("Kept " + folder
                        + ", which neither this cluster nor the catalog knows: --abandon " + id
                        + " deletes it")));
        if (!dryRun && !isSure && !orphans.isEmpty())
            throw new CommandException("Nothing was deleted; add --yes to confirm");
    }

    private boolean deletes() {
        return isSure && !dryRun;
    }

    private Set<Uuid> abandonedIds(StoredTopics topics) throws CommandException, IOException {
        Set<Uuid> ids = new HashSet<>();
        for (String each : abandoned) {
            CatalogTopic topic = !topics.has(each) && TOPIC_ID.matcher(each).matches() ? null
                    : topics.named(each);
            Uuid id = topic == null ? Uuid.fromString(each) : topic.topicId();
            String name = topic == null ? each : topic.name();
            if (topics.isInCluster(id))
                throw new CommandException(
                        "This cluster has the topic '%s'; 'tidemark topics delete %s' deletes it"
                                .formatted(name, name));
            if (topics.isKept(id))
                throw new CommandException(
                        "This cluster keeps the deleted topic '%s'; 'tidemark topics purge' erases it"
                                .formatted(name));
            Optional<String> user = topics.userOf(id.toString(), name);
            if (user.isPresent())
                throw new CommandException(user.get() + "; delete the topic there");
            if (topic != null && topics.isBeingRestored(topic))
                throw new CommandException(
                        "Another cluster has just restored '" + name + "'; delete the topic there");
            ids.add(id);
        }
        return ids;
    }

    private void nameRestorable(StoredTopics topics, Set<Uuid> gone) throws CommandException {
        for (CatalogTopic each : topics.all()) {
            if (!gone.contains(each.topicId()) && topics.userOf(each.id(), each.name()).isEmpty()
                    && !topics.isInCluster(each.topicId()))
                err().printf("Kept the topic '%s', which this cluster lacks: 'tidemark tier restore'"
                        + " brings it back, and --abandon %s deletes it%n", each.name(), each.id());
        }
    }

    private void print(List<Orphans> orphans) {
        PrintWriter out = out();
        if (json) {
            record Line(String object, long bytes, String reason, boolean dryRun) {}
            JsonLines lines = new JsonLines(out);
            for (Orphans each : orphans)
                each.objects().forEach(object -> lines
                        .write(new Line(object.name(), object.size(), each.reason(), !deletes())));
        } else if (orphans.isEmpty()) {
            out.println("The remote storage has no orphans");
        } else {
            out.println("%s %s with %s:".formatted(deletes() ? "Deleted" : "This would delete",
                    ConsoleText.count(orphans.stream().mapToLong(each -> each.objects().size()).sum(),
                            "object"),
                    DataSize.format(orphans.stream().mapToLong(Orphans::bytes).sum())));
            Table table = new Table("FOLDER", "OBJECTS", "SIZE", "WHY");
            orphans.forEach(
                    each -> table.row(each.folder(), each.objects().size(), DataSize.format(each.bytes()),
                            each.reason()));
            table.print(out, "  ");
        }
    }
}
