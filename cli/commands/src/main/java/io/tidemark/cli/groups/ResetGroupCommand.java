package io.tidemark.cli.groups;

import io.tidemark.cli.Converters;
import io.tidemark.cli.OptionHints;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.groups.GroupOffsets;
import io.tidemark.common.admin.groups.StoredOffsets;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.config.key.NearestName;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sets the offsets of a group. */
@Command(name = "reset", description = "Resets the offsets of a group, with one of --to, --shift and --file. The group must "
        + "have no members. A missing group is created, unless its name resembles that of "
        + "another group.", footer = {"", "Examples:",
            "  tidemark groups reset billing --topic orders --to 2h --dry-run",
            "  tidemark groups reset billing --all-topics --shift -100",
            "  tidemark groups reset billing --file billing.jsonl"})
final class ResetGroupCommand extends ConnectingCommand implements OptionHints {
    @Mixin
    private GroupPartitionOptions partitionOptions;

    @Parameters(paramLabel = "NAME")
    private String name;

    @Option(names = "--to", paramLabel = "POSITION", converter = Converters.ToPosition.class, description = Position.FORMS
            + ".")
    private @Nullable Position to;

    @Option(names = "--shift", paramLabel = "N", description = "N records further, or back if N is negative, but not beyond the ends of the log. Refused if it exceeds the lag of every partition.")
    private @Nullable Long shift;

    @Option(names = "--file", paramLabel = "FILE", description = "The offsets that 'groups export' has printed, or CSV with topic, partition and offset; --topic and --all-topics select some of them.")
    private @Nullable Path file;

    @Option(names = "--create", description = "Create the group if it does not exist, even if another one has a similar name.")
    private boolean isCreating;

    @Option(names = "--dry-run", description = "Show what would change, but change nothing.")
    private boolean dryRun;

    @Option(names = "--json", description = "One JSON object per line for each partition.")
    private boolean json;

    @Override
    public Map<String, String> optionHints() {
        return Map.of("--to-datetime", "use --to TIME", "--to-earliest", "use --to earliest", "--to-latest",
                "use --to latest", "--to-offset", "use --to OFFSET", "--by-duration", "use --to 2h",
                "--shift-by", "use --shift", "--from-file", "use --file", "--execute",
                "the command acts without it; --dry-run shows the changes first");
    }

    @Override
    public Integer call() throws CommandException {
        check();
        Map<TopicPartition, Long> saved = file == null ? Map.of() : OffsetLines.read(file, name);
        OffsetChanges changes;
        boolean isNew;
        try (ClusterClient clusterClient = options.connect()) {
            StoredOffsets stored = StoredOffsets.of(clusterClient, name);
            stored.requireNoMembers();
            Map<TopicPartition, OffsetAndMetadata> before = stored.read();
            isNew = !stored.exists();
            if (isNew && !isCreating)
                requireNoSimilarGroup(clusterClient);
            List<TopicPartition> partitions = partitions(clusterClient, before, saved);
            Map<TopicPartition, OffsetAndMetadata> after = new HashMap<>();
            offsets(clusterClient, partitions, before, saved)
                    .forEach((partition, offset) -> after.put(partition, new OffsetAndMetadata(offset)));
            if (!dryRun)
                stored.write(after);
            changes = new OffsetChanges(name, partitions, before, after);
        }
        print(changes, isNew);
        return 0;
    }

    private void requireNoSimilarGroup(ClusterClient clusterClient) throws CommandException {
        Optional<String> similar = resembles(name, clusterClient
                .await(clusterClient.admin().listGroups().valid()).stream().map(GroupListing::groupId)
                .toList());
        if (similar.isPresent())
            throw new CommandException(ConsoleText.sanitize(
                    "There is no group '%s', but there is '%s'; use that name, or --create for a new group"
                            .formatted(name, similar.get())));
    }

    private void check() {
        partitionOptions.check();
        if (Stream.of(to, shift, file).filter(Objects::nonNull).count() != 1)
            throw usageError("Specify one of --to, --shift and --file");
        if (file == null && !partitionOptions.isGiven())
            throw usageError("Specify --topic or --all-topics");
    }

    private List<TopicPartition> partitions(ClusterClient clusterClient,
            Map<TopicPartition, OffsetAndMetadata> before, Map<TopicPartition, Long> saved)
            throws CommandException {
        List<TopicPartition> selected = partitionOptions.isGiven()
                ? partitionOptions.select(clusterClient, before.keySet())
                : List.copyOf(saved.keySet());
        List<TopicPartition> partitions = file == null ? selected
                : selected.stream().filter(saved::containsKey).toList();
        if (partitions.isEmpty())
            throw new CommandException(file == null
                    ? "The group '" + name + "' has no offsets yet; specify the topics with --topic"
                    : file + " has no offset of the selected partitions");
        return partitions;
    }

    /** The new offsets. One beyond the end of its log is refused. */
    private Map<TopicPartition, Long> offsets(ClusterClient clusterClient, List<TopicPartition> partitions,
            Map<TopicPartition, OffsetAndMetadata> before, Map<TopicPartition, Long> saved)
            throws CommandException {
        LogOffsets log = new LogOffsets(clusterClient);
        if (to != null)
            return log.notBeyondEnd(to, partitions);
        if (shift != null)
            return new OffsetShift(shift).apply(log, partitions, before, err()::println);
        Map<TopicPartition, Long> wanted = new HashMap<>(saved);
        wanted.keySet().retainAll(Set.copyOf(partitions));
        return log.notBeyondEnd(wanted);
    }

    private void print(OffsetChanges changes, boolean isNew) {
        if (json) {
            changes.printJson(out(), dryRun);
            return;
        }
        String topic = changes.onlyTopic();
        out().println(
                "%s'%s' %s%s from:".formatted(isNew ? "The new group " : "", ConsoleText.sanitize(name),
                        dryRun ? "would go on" : "goes on",
                        topic == null ? "" : " in '" + ConsoleText.sanitize(topic) + "'"));
        changes.print(out());
    }

    /**
     * Returns the existing group that a name is probably meant for. Names that differ only in their numbers, such as
     * {@code billing-1} and {@code billing-2}, are a series and no typos.
     */
    static Optional<String> resembles(String name, Collection<String> existing) {
        Map<String, String> byLowerCase = new HashMap<>();
        existing.stream().filter(each -> !withoutNumbers(each).equals(withoutNumbers(name)))
                .forEach(each -> byLowerCase.put(each.toLowerCase(Locale.ROOT), each));
        return NearestName.of(name.toLowerCase(Locale.ROOT), byLowerCase.keySet()).map(byLowerCase::get);
    }

    private static String withoutNumbers(String name) {
        return name.replaceAll("[-_.]?v?\\d+", "");
    }

    /**
     * Moves committed offsets by a number of records. Partitions differ in length, so a shift may stop at the ends of some
     * logs, which is reported. One that fits into none and would skip the whole backlog is refused.
     *
     * @param by negative to go back
     */
    private record OffsetShift(long by) {
        private record Move(long from, long wanted, long to) {}

        /**
         * Returns the new offsets.
         *
         * @param notices gets a line for each partition that does not move as requested
         */
        Map<TopicPartition, Long> apply(LogOffsets log, List<TopicPartition> partitions,
                Map<TopicPartition, OffsetAndMetadata> committed, Consumer<String> notices)
                throws CommandException {
            Map<TopicPartition, Long> wanted = GroupOffsets.shifted(partitions, committed, by,
                    "--to sets one");
            Map<TopicPartition, Long> reached = log.nearest(wanted);
            Map<TopicPartition, Move> moves = new LinkedHashMap<>();
            partitions.stream()
                    .sorted(TopicPartitions.BY_NAME)
                    .forEach(each -> moves.put(each,
                            new Move(Objects.requireNonNull(committed.get(each)).offset(),
                                    Objects.requireNonNull(wanted.get(each)),
                                    Objects.requireNonNull(reached.get(each)))));
            requireRoom(moves);
            moves.forEach((partition, move) -> {
                if (move.to() != move.wanted())
                    notices.accept("%s moves by %d instead of %d: its log %s at offset %d".formatted(
                            partition,
                            move.to() - move.from(), by, move.to() < move.wanted() ? "ends" : "starts",
                            move.to()));
            });
            return reached;
        }

        private void requireRoom(Map<TopicPartition, Move> moves) throws CommandException {
            if (moves.values().stream().anyMatch(each -> each.wanted() <= each.to()))
                return;
            Map.Entry<TopicPartition, Long> longest = moves.entrySet().stream()
                    .map(each -> Map.entry(each.getKey(), each.getValue().to() - each.getValue().from()))
                    .max(Map.Entry.comparingByValue()).orElseThrow();
            if (longest.getValue() > 0)
                throw new CommandException(
                        "A shift by %d goes beyond the end of each partition: the largest lag is %s, in %s; --to latest skips all records"
                                .formatted(by, ConsoleText.count(longest.getValue(), "record"),
                                        longest.getKey()));
        }
    }
}
