package io.tidemark.broker.group.streams;

import static io.tidemark.broker.group.streams.StreamsRequests.GROUP;
import static io.tidemark.broker.group.streams.StreamsRequests.given;
import static io.tidemark.broker.group.streams.StreamsRequests.joining;
import static io.tidemark.broker.group.streams.StreamsRequests.owning;
import static io.tidemark.broker.group.streams.StreamsRequests.staying;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.SteppedMachine.Log;
import io.tidemark.broker.group.SteppedGroups;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.member.TestTopics;
import io.tidemark.broker.group.state.GroupMembers.Committer;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.topology.InternalTopic;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfigs;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.EndpointToPartitions;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StreamsGroupsTest {
    private static final int DELAY_MS = 3_000;

    private final MetadataCache metadata = new MetadataCache(NodeConfigs.of(), null);
    private SteppedGroups groups = SteppedGroups.start(metadata, GroupsState.EMPTY, 0);
    private short version = 1;

    private StreamsHeartbeat.@Nullable Result sendAnyhow(StreamsGroupHeartbeatRequestData request) {
        AtomicReference<StreamsHeartbeat.@Nullable Result> result = new AtomicReference<>();
        groups.machine().step(step -> groups.groups().streams().heartbeat(
                new StreamsHeartbeat(new GroupClient("client", "/host", version), request, result::set),
                step));
        return result.get();
    }

    private StreamsGroupHeartbeatResponseData send(StreamsGroupHeartbeatRequestData request) {
        return Objects.requireNonNull(sendAnyhow(request), "no response").response();
    }

    private Errors error(StreamsGroupHeartbeatRequestData request) {
        return Errors.forCode(send(request).errorCode());
    }

    private static List<Byte> statuses(StreamsGroupHeartbeatResponseData response) {
        return response.status().stream().map(each -> each.statusCode()).toList();
    }

    private <T> T ask(Function<CoordinatorStep<GroupsState, GroupRecord>, T> question) {
        AtomicReference<@Nullable T> answer = new AtomicReference<>();
        groups.machine().step(step -> answer.set(question.apply(step)));
        return Objects.requireNonNull(answer.get());
    }

    private DescribedGroup describe() {
        return ask(step -> groups.groups().streams().describe(GROUP, step));
    }

    private void createAll(int partitions) {
        for (String each : List.of("a", "r", "c"))
            TestTopics.createPartitions(metadata, each, 0, partitions);
    }

    /** Lets one member join, which gets all tasks in epoch 2. */
    private Tasks begin(int partitions) {
        createAll(partitions);
        send(joining("one", "p1"));
        groups.machine().passMs(DELAY_MS);
        Tasks all = given(send(staying("one", 1)));
        assertThat(all.roles()).hasSize(2 * partitions);
        return all;
    }

    @Test
    void theFirstMembersShareTheTasksAfterAWhile() {
        createAll(2);
        StreamsGroupHeartbeatResponseData first = send(joining("one", "p1"));
        assertThat(first.memberEpoch()).isEqualTo(1);
        assertThat(given(first).isEmpty()).isTrue();
        assertThat(statuses(first)).containsExactly(Status.ASSIGNMENT_DELAYED.code());
        send(joining("two", "p2"));
        groups.machine().passMs(DELAY_MS);

        assertThat(given(send(staying("one", 1))).roles()).hasSize(2);
        assertThat(given(send(staying("two", 1))).roles()).hasSize(2);
        assertThat(describe().groupState()).isEqualTo("Stable");
    }

    @Test
    void missingTopicsAreNamedWithTheirPartitions() {
        assertThat(statuses(send(joining("one", "p1")))).contains(Status.MISSING_SOURCE_TOPICS.code());
        assertThat(describe().groupState()).isEqualTo("NotReady");
        TestTopics.createPartitions(metadata, "a", 0, 3);
        StreamsHeartbeat.Result result = Objects.requireNonNull(sendAnyhow(staying("one", 1)));
        assertThat(statuses(result.response())).contains(Status.MISSING_INTERNAL_TOPICS.code());
        assertThat(result.missing()).extracting(InternalTopic::name).containsExactly("c", "r");
        assertThat(result.missing()).extracting(InternalTopic::partitions).containsOnly(3);
    }

    @Test
    void aStatusThatQuotesALongIdFitsIntoTheResponse() {
        StreamsGroupHeartbeatResponseData response = send(
                joining("m".repeat(Short.MAX_VALUE), "p1").setShutdownApplication(true));

        assertThat(statuses(response)).contains(Status.SHUTDOWN_APPLICATION.code());
        assertThat(response.status()).allMatch(each -> each.statusDetail().length() < Short.MAX_VALUE);
    }

    @Test
    void aTaskMovesAfterItsMemberHasGivenItUp() {
        Tasks all = begin(1);
        send(owning(staying("one", 2), all));
        groups.machine().passMs(DELAY_MS);
        assertThat(given(send(joining("two", "p2"))).isEmpty()).isTrue();

        StreamsGroupHeartbeatResponseData told = send(owning(staying("one", 2), all));
        assertThat(told.memberEpoch()).isEqualTo(2);
        Tasks kept = given(told);
        assertThat(kept.roles()).hasSize(1);
        assertThat(describe().groupState()).isEqualTo("Reconciling");

        assertThat(send(owning(staying("one", 2), kept)).memberEpoch()).isEqualTo(3);
        assertThat(given(send(staying("two", 3))).roles()).hasSize(1);
        assertThat(error(owning(staying("one", 2), all))).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
        assertThat(error(staying("who", 2))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aMemberIsToldWhichTasksItLosesBeforeItHasTakenThem() {
        Tasks all = begin(1);
        groups.machine().passMs(DELAY_MS);
        send(joining("two", "p2"));
        Tasks kept = given(send(owning(staying("one", 2), all)));
        send(owning(staying("one", 2), kept));
        groups.machine().passMs(DELAY_MS);
        send(staying("two", -1));
        assertThat(given(send(staying("one", 3)))).isEqualTo(all);

        groups.machine().passMs(DELAY_MS);
        send(joining("three", "p3"));
        StreamsGroupHeartbeatResponseData told = send(owning(staying("one", 4), kept));
        assertThat(told.memberEpoch()).isEqualTo(5);
        assertThat(given(told)).isEqualTo(kept);
        assertThat(given(send(owning(staying("one", 4), kept)))).as("the response may have been lost")
                .isEqualTo(kept);
        assertThat(send(staying("one", 5)).activeTasks()).isNull();
    }

    @Test
    void aRequestFromBeforeAnEpochThatTheMemberKnowsIsFenced() {
        begin(1);
        assertThat(error(owning(staying("one", 1), Tasks.NONE))).as("the response may have been lost")
                .isEqualTo(Errors.NONE);
        send(staying("one", 2));
        assertThat(error(owning(staying("one", 1), Tasks.NONE))).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
    }

    @Test
    void aStaticMemberThatReturnsHasItsTasksAtOnce() {
        createAll(2);
        send(joining("one", "p1").setInstanceId("i"));
        groups.machine().passMs(DELAY_MS);
        Tasks all = given(send(staying("one", 1).setInstanceId("i")));
        assertThat(error(joining("new", "p1").setInstanceId("i"))).isEqualTo(Errors.UNRELEASED_INSTANCE_ID);
        assertThat(send(staying("one", -2).setInstanceId("i")).memberEpoch()).isEqualTo(-2);

        StreamsGroupHeartbeatResponseData back = send(joining("new", "p1").setInstanceId("i"));
        assertThat(given(back)).isEqualTo(all);
        assertThat(back.memberEpoch()).isEqualTo(2);
        assertThat(error(staying("one", 2).setInstanceId("i"))).isEqualTo(Errors.FENCED_INSTANCE_ID);
    }

    /** Lets a second process join, which is to get one task of each subtopology; returns its first response. */
    private StreamsGroupHeartbeatResponseData scaleOut() {
        send(owning(staying("one", 2), begin(2)));
        groups.machine().passMs(DELAY_MS);
        return send(joining("two", "p2"));
    }

    private Tasks target(String memberId) {
        return Objects.requireNonNull(groups.machine().committed().streamsGroup(GROUP)).target(memberId);
    }

    @Test
    void aTaskWithAnEmptyStoreMovesAfterAShortWarmUp() {
        TaskId task = new TaskId("1", 1);
        StreamsGroupHeartbeatResponseData joined = scaleOut();
        assertThat(given(joined).has(task, TaskRole.WARMUP)).isTrue();
        assertThat(joined.taskOffsetIntervalMs()).isEqualTo(WarmupProgress.REPORT_INTERVAL_MS);

        TaskOffset nothing = new TaskOffset().setSubtopologyId("1").setPartition(1);
        send(staying("two", 3).setTaskOffsets(List.of(nothing))
                .setTaskEndOffsets(List.of(nothing.duplicate().setOffset(Long.MAX_VALUE))));
        assertThat(target("two").has(task, TaskRole.WARMUP)).isTrue();
        groups.machine().passMs(WarmupProgress.SETTLE_MS);
        send(staying("two", 3));

        assertThat(target("two").has(task, TaskRole.ACTIVE)).isTrue();
    }

    @Test
    void clientsThatReportNoOffsetsGetTheirTasksWithoutAWarmUp() {
        version = 0;

        scaleOut();

        assertThat(target("two").roles().values()).containsExactly(TaskRole.ACTIVE, TaskRole.ACTIVE);
    }

    @Test
    void aStaticMemberThatLeavesReleasesWhatItHadToGiveUp() {
        createAll(1);
        send(joining("one", "p1").setInstanceId("i"));
        groups.machine().passMs(DELAY_MS);
        Tasks all = given(send(staying("one", 1)));
        groups.machine().passMs(DELAY_MS);
        send(joining("two", "p2"));
        send(owning(staying("one", 2), all));

        send(staying("one", -2).setInstanceId("i"));

        assertThat(given(send(staying("two", 3))).roles()).hasSize(1);
    }

    @Test
    void theRetentionOfOffsetsBeginsWhenTheLastMemberLeaves() {
        begin(1);
        groups.commit(GROUP, "one", 2);
        while (groups.machine().nowMs() < 2 * SteppedGroups.RETENTION_MS) {
            groups.machine().passMs(30_000);
            send(staying("one", 2));
        }
        send(staying("one", -1));

        groups.machine().passMs(SteppedGroups.RETENTION_MS - 1);
        assertThat(groups.machine().committed().offsets(GROUP)).hasSize(1);
        groups.machine().passMs(SteppedGroups.CHECK_INTERVAL_MS);
        assertThat(groups.machine().committed().groupIds()).isEmpty();
    }

    @Test
    void anotherApplicationMustWaitUntilTheGroupIsEmpty() {
        begin(2);
        StreamsGroupHeartbeatRequestData other = joining("two", "p2")
                .setTopology(StreamsRequests.topology(4));
        assertThat(error(other.duplicate())).isEqualTo(Errors.INVALID_REQUEST);
        send(staying("one", -1));
        assertThat(describe().groupState()).isEqualTo("Empty");

        StreamsGroupHeartbeatResponseData joined = send(other);
        assertThat(joined.errorCode()).isZero();
        assertThat(statuses(joined)).contains(Status.INCORRECTLY_PARTITIONED_TOPICS.code());
    }

    @Test
    void aMemberWithAnOlderApplicationIsToldSo() {
        createAll(2);
        send(joining("one", "p1").setTopology(StreamsRequests.topology(0).setEpoch(5)));
        assertThat(statuses(send(joining("two", "p2").setTopology(StreamsRequests.topology(9)))))
                .contains(Status.STALE_TOPOLOGY.code());
    }

    @Test
    void aRequestedShutdownReachesAllMembersUntilTheGroupIsEmpty() {
        begin(1);
        send(joining("two", "p2"));
        send(staying("one", 2).setShutdownApplication(true));
        assertThat(statuses(send(joining("two", "p2")))).contains(Status.SHUTDOWN_APPLICATION.code());
        send(staying("one", -1));
        send(staying("two", -1));
        assertThat(statuses(send(joining("three", "p3")))).doesNotContain(Status.SHUTDOWN_APPLICATION.code());
    }

    @Test
    void endpointsAreToldOnceWithTheirPartitions() {
        createAll(2);
        send(joining("one", "p1").setUserEndpoint(new Endpoint().setHost("h").setPort(80)));
        groups.machine().passMs(DELAY_MS);
        StreamsGroupHeartbeatResponseData told = send(staying("one", 1));
        assertThat(told.partitionsByUserEndpoint()).singleElement().satisfies(each -> {
            assertThat(each.userEndpoint().host()).isEqualTo("h");
            assertThat(each.activePartitions()).extracting(topic -> topic.topic() + topic.partitions())
                    .containsExactly("a[0, 1]", "r[0, 1]");
        });

        int epoch = told.endpointInformationEpoch();
        assertThat(send(staying("one", 2).setEndpointInformationEpoch(epoch)).partitionsByUserEndpoint())
                .isNull();
        groups = SteppedGroups.start(metadata, groups.machine().committed(), groups.machine().nowMs());
        List<EndpointToPartitions> afterMove = send(staying("one", 2).setEndpointInformationEpoch(epoch))
                .partitionsByUserEndpoint();
        assertThat(afterMove).isNull();
    }

    @Test
    void offsetsAreAcceptedFromAnOlderEpochInWhichTheMemberHadTheTask() {
        Tasks all = begin(2);
        send(owning(staying("one", 2), all));
        groups.machine().passMs(DELAY_MS);
        send(joining("two", "p2"));
        Tasks kept = given(send(owning(staying("one", 2), all)));
        assertThat(send(owning(staying("one", 2), kept)).memberEpoch()).isEqualTo(3);
        TaskId still = kept.roles().firstKey();
        TaskId gone = all.roles().keySet().stream().filter(each -> !kept.has(each, TaskRole.ACTIVE))
                .findFirst().orElseThrow();

        assertThat(mayCommit("one", 3, still)).isEqualTo(Errors.NONE);
        assertThat(mayCommit("one", 2, still)).isEqualTo(Errors.NONE);
        assertThat(mayCommit("one", 1, still)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(mayCommit("one", 2, gone)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(mayCommit("one", 4, still)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(mayCommit("", -1, still)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    /** Commits the offset of the partition that a task reads. */
    private Errors mayCommit(String memberId, int epoch, TaskId task) {
        Committer committer = new Committer(memberId, null, epoch, List.of(new OffsetCommitRequestTopic()
                .setName(task.subtopologyId().equals("0") ? "a" : "r").setPartitions(List
                        .of(new OffsetCommitRequestPartition().setPartitionIndex(task.partition())))));
        return ask(step -> groups.groups().streams().mayCommit(GROUP, committer, step));
    }

    @Test
    void nothingIsToldBeforeItIsCommitted() {
        createAll(1);
        groups.machine().log(Log.WAITS);
        assertThat(sendAnyhow(joining("one", "p1"))).isNull();
        assertThat(error(staying("one", 1))).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
    }

    @Test
    void hostileRequestsAreRefused() {
        begin(2);
        Tasks unknown = new Tasks(new TreeMap<>(Map.of(new TaskId("1", 2), TaskRole.ACTIVE)));
        assertThat(error(owning(staying("one", 2), unknown))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error(staying("one", 2).setActiveTasks(List.of()))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error(staying("", 2))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error(staying("one", -3))).isEqualTo(Errors.INVALID_REQUEST);
        StreamsGroupHeartbeatRequestData misplaced = joining("two", "p2");
        misplaced.topology().subtopologies().getFirst()
                .setCopartitionGroups(List.of(new StreamsGroupHeartbeatRequestData.CopartitionGroup()
                        .setSourceTopics(List.of((short) 7))));
        assertThat(error(misplaced)).isEqualTo(Errors.STREAMS_INVALID_TOPOLOGY);
        StreamsGroupHeartbeatRequestData internal = joining("two", "p2");
        internal.topology().subtopologies().getFirst().setSourceTopics(List.of("__consumer_offsets"));
        assertThat(error(internal)).isEqualTo(Errors.STREAMS_INVALID_TOPOLOGY);
    }
}
