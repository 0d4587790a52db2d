package io.tidemark.broker.console.groups;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.console.web.Formats;
import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.groups.GroupOffsets;
import io.tidemark.common.admin.groups.KnownGroup;
import io.tidemark.common.admin.groups.StoredOffsets;
import io.tidemark.common.admin.redrive.BoundedRedrive;
import io.tidemark.common.audit.AuditResource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/** Resets and deletes groups, and sends their dead letters back. */
public final class GroupChangePages {
    private static final int MAX_RESET_PARTITIONS = 2_000;
    private static final int MAX_LETTERS = 10_000;
    private static final Pattern MOVE = Pattern.compile("([\\w.-]+):(\\d{1,9}):(-1|\\d{1,18}):(\\d{1,18})");

    /** {@code before} is -1 if the group has no offset there. */
    public record OffsetMove(TopicPartition partition, long before, long after) {
        public String encode() {
            return partition.topic() + ":" + partition.partition() + ":" + before + ":" + after;
        }
    }

    public record ResetForm(String name, int members, List<String> topics, String topic, String partition,
            String to,
            List<OffsetMove> moves, String failure) implements View {}

    public record DeleteGroupForm(String name, int members, int partitions) implements View {}

    public record DeadLetterForm(String name, BoundedRedrive redrive, boolean isSent,
            boolean mayAppend) implements View {}

    private GroupChangePages() {}

    static void addTo(Routes routes) {
        routes.page("group-reset", GroupChangePages::previewReset);
        routes.action("group-reset", GroupChangePages::reset);
        routes.page("group-delete", GroupChangePages::previewDeletion);
        routes.action("group-delete", GroupChangePages::delete);
        routes.page("group-letters", visit -> redrive(visit, false));
        routes.action("group-letters", visit -> redrive(visit, true));
    }

    private static StoredOffsets stored(Visit visit) throws CommandException {
        StoredOffsets stored = StoredOffsets.of(visit.cluster(), visit.require("name"));
        if (!stored.exists())
            throw KnownGroup.missing(stored.group());
        return stored;
    }

    private static PageResult previewReset(Visit visit) throws CommandException {
        StoredOffsets stored = stored(visit);
        Map<TopicPartition, OffsetAndMetadata> before = stored.read();
        List<String> topics = before.keySet().stream().map(TopicPartition::topic).distinct().sorted()
                .toList();
        List<OffsetMove> moves = List.of();
        String failure = "";
        try {
            moves = moves(visit, before);
        } catch (CommandException e) {
            failure = String.valueOf(e.getMessage());
        }
        return new FullPage(MenuItem.GROUPS, "Reset offsets", new ResetForm(stored.group(), stored.members(),
                topics, visit.text("topic"), visit.text("partition"), visit.text("to"), moves, failure));
    }

    private static List<OffsetMove> moves(Visit visit, Map<TopicPartition, OffsetAndMetadata> before)
            throws CommandException {
        Optional<Position> to = visit.position("to");
        if (to.isEmpty())
            return List.of();
        List<Integer> chosen = visit.number("partition", 0, Integer.MAX_VALUE).map(Long::intValue).stream()
                .toList();
        if (!chosen.isEmpty() && !visit.flag("topic"))
            throw new CommandException("Choose the topic of the partition");
        Collection<TopicPartition> partitions = visit.flag("topic")
                ? TopicPartitions.read(visit.cluster(), visit.text("topic"), chosen, AclOperation.DESCRIBE)
                : before.keySet();
        if (partitions.isEmpty() || partitions.size() > MAX_RESET_PARTITIONS)
            throw new CommandException("The console resets from 1 to " + MAX_RESET_PARTITIONS
                    + " partitions, not " + partitions.size() + "; use 'tidemark groups reset'");
        return new LogOffsets(visit.cluster()).notBeyondEnd(to.get(), partitions).entrySet().stream()
                .sorted(Map.Entry.comparingByKey(TopicPartitions.BY_NAME))
                .map(each -> new OffsetMove(each.getKey(), offset(before.get(each.getKey())),
                        each.getValue()))
                .toList();
    }

    private static long offset(@Nullable OffsetAndMetadata stored) {
        return stored == null ? -1 : stored.offset();
    }

    private static PageResult reset(Visit visit) throws CommandException {
        StoredOffsets stored = stored(visit);
        visit.requireConfirmation(stored.group());
        stored.requireNoMembers();
        Map<TopicPartition, OffsetAndMetadata> before = stored.read();
        Map<TopicPartition, OffsetAndMetadata> after = new HashMap<>();
        for (String each : visit.all("move")) {
            Matcher move = MOVE.matcher(each);
            if (!move.matches())
                throw new CommandException("The preview is malformed; load it again");
            TopicPartition partition = new TopicPartition(move.group(1), Integer.parseInt(move.group(2)));
            if (offset(before.get(partition)) != Long.parseLong(move.group(3)))
                throw new CommandException("Nothing was changed: the group has moved on since the preview");
            after.put(partition, new OffsetAndMetadata(Long.parseLong(move.group(4))));
        }
        stored.write(after);
        visit.audit(AuditDraft.change(AuditResource.group(stored.group()),
                "resets group " + stored.group() + " (topic:partition:before:after) " + visit.all("move")));
        return new SeeOther(Href.group(stored.group()), "Reset " + Formats.count(after.size(), "partition"));
    }

    private static PageResult previewDeletion(Visit visit) throws CommandException {
        StoredOffsets stored = stored(visit);
        return new FullPage(MenuItem.GROUPS, "Delete group",
                new DeleteGroupForm(stored.group(), stored.members(), stored.read().size()));
    }

    private static PageResult delete(Visit visit) throws CommandException {
        String name = visit.require("name");
        visit.requireConfirmation(name);
        GroupOffsets.deleteGroup(visit.cluster(), name);
        return new SeeOther(Href.to("groups"), "Deleted " + name);
    }

    private static PageResult redrive(Visit visit, boolean isSending) throws CommandException {
        String name = visit.require("name");
        boolean mayAppend = visit.flag("append");
        if (isSending) {
            visit.requireConfirmation(name);
            visit.audit(
                    AuditDraft.change(AuditResource.group(name), "asks to redrive the dead letters of group "
                            + name + (mayAppend ? ", and to append where necessary" : "")));
        }
        BoundedRedrive redrive = BoundedRedrive.run(visit.cluster(), name,
                visit.number("max", 1, MAX_LETTERS).orElse((long) MAX_LETTERS), isSending, mayAppend,
                visit.clock());
        return new FullPage(MenuItem.GROUPS, "Dead letters",
                new DeadLetterForm(name, redrive, isSending, mayAppend));
    }
}
