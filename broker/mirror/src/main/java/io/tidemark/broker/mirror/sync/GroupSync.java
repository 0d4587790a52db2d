package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.group.committed.OffsetTable;
import io.tidemark.broker.group.state.GroupKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.mirror.MirrorFinding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;

/** The part of a round that copies the offsets of the groups that this broker coordinates. */
final class GroupSync {
    private static final int GROUPS_AT_ONCE = 64;
    private static final int FIRST_STABLE_VERSION = 7;
    private static final String OFFSETS_TOPIC = Topic.GROUP_METADATA_TOPIC_NAME;
    private static final Set<String> IDLE_STATES = Set.of("Empty", "Dead");

    /** @param kept the findings for the offsets that clients have committed here */
    private record CommitOutcome(Errors error, Set<MirrorFinding> kept) {}

    private final SyncRound round;
    private final SyncFindings findings;
    private final OwnCluster here;
    private final Predicate<String> isSelected;
    private final Map<String, TopicImage> copies = new HashMap<>();
    private final Map<TopicPartition, Integer> sourceLeaders = new HashMap<>();

    /** The high watermarks here that this round has read. */
    private final Map<TopicIdPartition, Long> ends = new HashMap<>();

    /** @param mirrored the topics whose offsets to copy */
    GroupSync(SyncRound round, List<MetadataResponseTopic> mirrored, ClusterImage image) {
        this.round = round;
        findings = round.findings();
        here = round.here();
        isSelected = MirrorScope.groups(round.source().mirror());
        mirrored.forEach(each -> copies.computeIfAbsent(each.name(), image.topics()::topic));
        mirrored.forEach(topic -> topic.partitions().forEach(each -> sourceLeaders
                .put(new TopicPartition(topic.name(), each.partitionIndex()), each.leaderId())));
    }

    void run() {
        if (copies.isEmpty() && !round.isCheck())
            return;
        if (!round.isCheck() && ownCoordinators().isEmpty()) {
            here.groups().createTopic();
            here.awaitImage(image -> image.topics().topic(OFFSETS_TOPIC) != null);
        }
        List<Integer> own = ownCoordinators();
        List<Integer> ofSource = sourceCoordinators();
        for (int id : round.source().brokerIds())
            findings.attempt("group", "", () -> copyFrom(round.source().broker(id)));
        if (round.isForPromotion() && !findings.isStable())
            findings.inform("transaction",
                    () -> round.findHangingTransactions(List.of(round.source().topic(OFFSETS_TOPIC))));
        // No broker lists or copies a group that has no coordinator, or moves to another one meanwhile.
        if (!round.source().brokerIds().containsAll(ofSource) || !ofSource.equals(sourceCoordinators()))
            findings.fail("group", "", "Some coordinators of the source are unavailable or have just moved.");
        if (!round.isCheck() && (own.isEmpty() || own.contains(PartitionImage.NO_LEADER)
                || !own.equals(ownCoordinators())))
            findings.fail("group", "",
                    "Some partitions of " + OFFSETS_TOPIC + " here have no leader or have just moved.");
    }

    private List<Integer> ownCoordinators() {
        TopicImage topic = here.image().topics().topic(OFFSETS_TOPIC);
        return topic == null ? List.of()
                : IntStream.range(0, topic.partitions().size())
                        .mapToObj(i -> topic.partitions().get(i).leader()).toList();
    }

    /** Returns none if the source does not show the topic. */
    private List<Integer> sourceCoordinators() {
        MetadataRequestData request = new MetadataRequestData()
                .setTopics(List.of(new MetadataRequestTopic().setName(OFFSETS_TOPIC)));
        return round.source().metadata(round.source().anyBroker(), request).topics().stream()
                .flatMap(each -> each.partitions().stream())
                .sorted(Comparator.comparingInt(MetadataResponsePartition::partitionIndex))
                .map(MetadataResponsePartition::leaderId).toList();
    }

    /** States are read before offsets, so the offsets of an idle group include its members' last commits. */
    private void copyFrom(SourceAdmin.Broker broker) {
        List<ListedGroup> groups = new ArrayList<>();
        for (ListedGroup each : broker.listGroups()) {
            if (!isSelected.test(each.groupId()) || !(round.isCheck() || isCoordinatedHere(each.groupId())))
                continue;
            if (each.protocolType().equals("share"))
                findings.note("share group", each.groupId(),
                        "Its progress is not copied: set its start offsets here before its members move.");
            else
                groups.add(each);
        }
        round.report().setGroupCount(round.report().getGroupCount() + groups.size());
        groups.stream().gather(Gatherers.windowFixed(GROUPS_AT_ONCE)).forEach(some -> copy(broker, some));
    }

    private boolean isCoordinatedHere(String group) {
        PartitionImage coordinator = here.image().topics().coordinator(OFFSETS_TOPIC, group);
        return coordinator != null && coordinator.leader() == here.images().brokerId();
    }

    private void copy(SourceAdmin.Broker broker, List<ListedGroup> groups) {
        boolean isStable = !round.isCheck() && broker.version(ApiKeys.OFFSET_FETCH) >= FIRST_STABLE_VERSION;
        var responses = groups.stream().map(each -> fetch(broker, each.groupId(), isStable)).toList();
        List<CopiedOffsets> found = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            ListedGroup group = groups.get(i);
            OffsetFetchResponseData response = round.source().await(responses.get(i));
            findings.attempt("group", group.groupId(), () -> found.add(read(broker, group, response)));
        }
        found.removeIf(each -> each.offsets().isEmpty());
        if (!round.isCheck() && !found.isEmpty())
            commit(found);
    }

    private static CompletableFuture<OffsetFetchResponseData> fetch(SourceAdmin.Broker broker, String group,
            boolean isStable) {
        return broker.send(
                new OffsetFetchRequestData().setGroupId(group).setTopics(null).setRequireStable(isStable),
                OffsetFetchResponseData.class::cast);
    }

    private CopiedOffsets read(SourceAdmin.Broker broker, ListedGroup group,
            OffsetFetchResponseData response) {
        String id = group.groupId();
        CopiedOffsets offsets = CopiedOffsets.of(id, response, copies);
        if (!offsets.offsets().isEmpty() && group.groupState().isEmpty())
            findings.note("group", "", "The source does not report whether its groups have members.");
        else if (!offsets.offsets().isEmpty() && !IDLE_STATES.contains(group.groupState()))
            findings.delay("active group", id,
                    "It has members at the source: stop them before the promotion.");
        if (!offsets.isUnstable())
            return offsets;
        findings.unstable(id);
        // A busy application may have an open transaction in every round, and a failover needs its offsets too.
        return CopiedOffsets.of(id, round.source().await(fetch(broker, id, false)), copies);
    }

    private void commit(List<CopiedOffsets> groups) {
        Map<TopicIdPartition, Long> highest = new HashMap<>();
        groups.forEach(group -> group.offsets().forEach(
                (partition, offset) -> highest.merge(partition, Math.max(0, offset.committedOffset()),
                        Math::max)));
        highest.entrySet().removeIf(each -> each.getValue() <= ends.getOrDefault(each.getKey(), -1L));
        if (!highest.isEmpty())
            ends.putAll(here.highWatermarks(highest));
        if (round.isForPromotion())
            reportUnreachable(groups, highest);
        Map<String, CompletableFuture<CommitOutcome>> results = new LinkedHashMap<>();
        withValidEpochs(groups.stream().map(each -> each.clamped(ends, findings)).toList())
                .forEach(each -> results.put(each.group(), submit(each)));
        results.forEach((group, result) -> {
            CommitOutcome outcome = round.source().await(result);
            outcome.kept().forEach(findings::add);
            Errors error = outcome.error();
            if (error == Errors.NON_EMPTY_GROUP)
                findings.block("group", group,
                        "It has members here, so its offsets are not copied: stop them until the"
                                + " promotion, or exclude it with 'tidemark mirror alter --exclude-groups'.");
            else if (error != Errors.NONE)
                findings.fail("group", group, "Failed to commit its offsets here: " + error + ".");
        });
    }

    private List<CopiedOffsets> withValidEpochs(List<CopiedOffsets> groups) {
        Map<EpochEndQuery, Long> endsHere = here.epochEnds(epochsNotWithin(groups, Map.of()));
        Map<EpochEndQuery, Long> endsAtSource = EpochEndQuery.ask(epochsNotWithin(groups, endsHere),
                FetchRequest.CONSUMER_REPLICA_ID,
                each -> sourceLeaders.getOrDefault(each.topicPartition(), PartitionImage.NO_LEADER),
                (id, request) -> round.source().broker(id).supports(ApiKeys.OFFSET_FOR_LEADER_EPOCH)
                        ? round.source().broker(id).call(request, OffsetForLeaderEpochResponseData.class)
                        : new OffsetForLeaderEpochResponseData());
        return groups.stream().map(each -> each.withValidEpochs(endsHere, endsAtSource)).toList();
    }

    private static List<EpochEndQuery> epochsNotWithin(List<CopiedOffsets> groups,
            Map<EpochEndQuery, Long> ends) {
        return groups.stream().flatMap(each -> each.epochsNotWithin(ends).stream()).toList();
    }

    private void reportUnreachable(List<CopiedOffsets> groups, Map<TopicIdPartition, Long> highest) {
        List<MetadataResponseTopic> behind = highest.keySet().stream()
                .filter(each -> highest.getOrDefault(each, 0L) > ends.getOrDefault(each, Long.MAX_VALUE))
                .map(TopicIdPartition::topic).distinct().map(round.metadata().topics()::find).toList();
        findings.inform("group", () -> {
            Map<TopicPartition, Long> sourceEnds = new SourceLogs(round.source(), behind).highWatermarks();
            groups.forEach(each -> each.reportBeyond(sourceEnds, findings));
        });
    }

    /** Checks for a promotion, for members and for their commits in the same step that commits. */
    private CompletableFuture<CommitOutcome> submit(CopiedOffsets offsets) {
        CompletableFuture<CommitOutcome> result = new CompletableFuture<>();
        here.groups().<CommitOutcome>submit(offsets.group(), (machine, step, done) -> {
            Set<MirrorFinding> kept = new LinkedHashSet<>();
            OffsetTable newest = step.newest().offsets(offsets.group());
            boolean hasMembers = step.newest().memberCount(offsets.group()) > 0;
            OffsetCommitRequestData request = offsets.withoutOwnCommits(newest, kept::add).toCommit(
                    List.of(newest, step.committed().offsets(offsets.group())),
                    here.image().mirrors()::isReadOnly,
                    hasMembers ? Long.MIN_VALUE : step.wallMs() - refreshMs());
            Consumer<Errors> finish = error -> done.accept(new CommitOutcome(error, kept));
            if (here.images().isSessionExpired())
                // The metadata may lack a promotion.
                finish.accept(Errors.COORDINATOR_NOT_AVAILABLE);
            else if (request.topics().isEmpty())
                finish.accept(Errors.NONE);
            else if (hasMembers)
                finish.accept(Errors.NON_EMPTY_GROUP);
            else
                machine.offsets().commits().copy(request, response -> finish.accept(firstError(response)),
                        step);
        }, error -> new CommitOutcome(error, Set.of()), result::complete);
        return result;
    }

    /** An unchanged offset is committed again at this age, so most of its retention is left at the promotion. */
    private long refreshMs() {
        return TimeUnit.MINUTES.toMillis(here.config().get(GroupKeys.OFFSETS_RETENTION_MINUTES))
                / 10;
    }

    private static Errors firstError(OffsetCommitResponseData response) {
        return response.topics().stream().flatMap(each -> each.partitions().stream())
                .map(each -> Errors.forCode(each.errorCode())).filter(each -> each != Errors.NONE).findFirst()
                .orElse(Errors.NONE);
    }
}
