package io.tidemark.common.admin.schedules;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.records.SearchBounds;
import io.tidemark.common.admin.records.SearchFilters;
import io.tidemark.common.admin.records.TopicSearch;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.ShellWord;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.text.TypedKey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.utils.Utils;

/**
 * Finds the id that a user means. Ids are bytes, but the same JSON has many spellings, and each of them may belong to
 * another partition. The typed bytes always win, and no other spelling is chosen unless it is the only one found.
 */
record ScheduleIdSearch(ScheduleClient schedules, ClusterClient cluster, TopicDescription topic,
        Clock clock) {
    private static final int SEARCH_TIMEOUT_MS = 10_000;
    private static final int MAX_SPELLINGS = 100;
    private static final Pattern BASE64 = Pattern.compile(
            "((?:[A-Za-z0-9+/]{4})*+(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?)"
                    + Pattern.quote(ScheduleLine.BASE64_NOTE));

    /** Returns the typed bytes if no spelling is pending. */
    byte[] resolve(String typed) throws CommandException {
        TypedKey key = new TypedKey(typed);
        byte[] exact = key.spellings().getFirst();
        Set<ByteBuffer> others = new LinkedHashSet<>();
        key.spellings().stream().skip(1).map(ByteBuffer::wrap).forEach(others::add);
        Matcher base64 = BASE64.matcher(typed);
        if (base64.matches())
            others.add(ByteBuffer.wrap(Base64.getDecoder().decode(base64.group(1))));
        if ((others.isEmpty() && !key.hasMoreSpellings()) || schedules.find(exact).isPresent())
            return exact;
        if (key.hasMoreSpellings())
            addStored(typed, key, others);
        List<ScheduleLine> pending = new ArrayList<>();
        for (ByteBuffer each : others)
            schedules.find(Utils.toArray(each)).ifPresent(pending::add);
        if (pending.size() > 1)
            throw new CommandException(
                    "Several pending schedules have this id in other spellings; name each exactly: "
                            + ConsoleText.sanitize(
                                    String.join(" ", pending.stream().map(each -> ShellWord.of(each.idText()))
                                            .toList())));
        return pending.isEmpty() ? exact : Utils.toArray(pending.getFirst().id());
    }

    /** A listing has only the earliest schedules. The log has all, but needs the right to read it. */
    private void addStored(String typed, TypedKey key, Set<ByteBuffer> ids) throws CommandException {
        ScheduleOverview listed = schedules.earliest(ScheduleClient.MAX_LISTED);
        if (!listed.unanswered().isEmpty())
            throw new CommandException(listed.warnings().getFirst());
        listed.earliest().stream().map(ScheduleLine::id).filter(key::matches).limit(MAX_SPELLINGS)
                .forEach(ids::add);
        try {
            if (listed.earliest().size() == ScheduleClient.MAX_LISTED)
                addLogged(typed, key, ids);
        } catch (CommandException e) {
            if (!(e.getCause() instanceof AuthorizationException))
                throw e;
        }
    }

    private void addLogged(String typed, TypedKey key, Set<ByteBuffer> ids) throws CommandException {
        TopicSearch search = new TopicSearch(cluster,
                ScanRequest.newBuilder().setTopic(topic.name()).setPreviewBytes(ScheduleLine.MAX_ID_BYTES)
                        .setFilter(SearchFilters.of(typed, false, null, null, null)).build(),
                new SearchBounds(Position.End.EARLIEST, Position.End.LATEST, true,
                        IsolationLevel.READ_UNCOMMITTED)
                        .resolve(cluster, topic, TopicPartitions.of(topic), _ -> {}),
                _ -> {});
        long deadlineMs = clock.monotonicMs() + SEARCH_TIMEOUT_MS;
        while (search.cursor().left() > 0) {
            if (clock.monotonicMs() > deadlineMs || ids.size() > MAX_SPELLINGS)
                throw new CommandException("No schedule with exactly this id is pending,"
                        + " and the topic is too large to check all other spellings of its JSON");
            search.next(MAX_SPELLINGS, false).stream().map(each -> ByteBuffer.wrap(each.key()))
                    .filter(key::matches)
                    .forEach(ids::add);
        }
    }
}
