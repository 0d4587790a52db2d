package io.tidemark.broker.group.lag;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.state.AssignedPartitions;
import io.tidemark.broker.group.state.ConsumerGroupRecord;
import io.tidemark.broker.group.state.GroupLogFormat;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.MemberAssignment;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.MemberTasks;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.ShareGroupRecord;
import io.tidemark.broker.group.state.StoredGroup;
import io.tidemark.broker.group.state.StoredMember;
import io.tidemark.broker.group.state.StoredStates;
import io.tidemark.broker.group.state.StreamsGroupRecord;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.Subtopology;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import io.tidemark.broker.share.ShareStateStore.SummaryResult.Summary;
import io.tidemark.common.id.AutomaticLetterTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.replication.record.NextRecordTime;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the series of records that wait where no offset is committed: in queues, as letters, or for a new consumer. */
class BacklogSeriesTest {
    private static final Uuid JOBS = new Uuid(1, 1);
    private static final Uuid LETTERS = new Uuid(1, 2);
    private static final String LETTER_TOPIC = AutomaticLetterTopic.of("jobs", "g").name();
    private static final ClusterImage IMAGE = ClusterImage.EMPTY.replay(List.of(Events.registered(1, 1),
            Events.unfenced(1, 1), Events.topic(JOBS, "jobs"), Events.created(Events.partition(JOBS, 0, 1)),
            Events.created(Events.partition(JOBS, 1, 1)), Events.topic(LETTERS, LETTER_TOPIC),
            Events.created(Events.partition(LETTERS, 0, 1))), 1).after();
    private static final PartitionSet BOTH = PartitionSet.of(Map.of(JOBS, List.of(0, 1)));
    private static final SharePartitionId FIRST = new SharePartitionId("g", JOBS, 0);
    private static final GroupRecord QUEUE = new ShareGroupRecord.StatesChanged("g",
            new StoredStates(PartitionSet.EMPTY, BOTH, Set.of(), Map.of(JOBS, "jobs")));

    private final MetricPage page = new MetricPage();

    private static List<GroupsState> groups(List<GroupRecord> records) {
        GroupLogFormat format = new GroupLogFormat();
        GroupsState state = format.empty();
        for (GroupRecord record : records)
            state = format.replay(state, record);
        return List.of(state);
    }

    private static GroupRecord committed(String group, String topic, long offset, Uuid topicId) {
        return new GroupRecord.OffsetCommitted(group, new TopicPartition(topic, 0),
                new CommittedOffset(offset, -1, "", 0, -1, topicId, CommittedOffset.NOT_ON_COPY));
    }

    /** Each log has the offsets from 10 to 100, which were all written at the time 40 s. */
    private static void setEnds(CommittedOffsets offsets) {
        for (PartitionOffsets each : offsets.partitions()) {
            assertThat(each.offsets()).as("an offset to ask the leader with").isNotEmpty();
            each.setEnds(new PartitionEnds(each.partition(), 10, 100, 100)
                    .with(List.of(new NextRecordTime(10, 100, 40_000))));
        }
    }

    private List<String> lines() {
        return page.toString().lines().filter(line -> !line.startsWith("#")).toList();
    }

    private void addQueue(long start, int done, boolean beginsAtEnd) {
        CommittedOffsets offsets = new CommittedOffsets(List.of(), IMAGE);
        QueueSeries series = new QueueSeries(Map.of(FIRST, new Summary(1, 0, start, done)), IMAGE.topics(),
                offsets, _ -> beginsAtEnd);
        setEnds(offsets);
        series.addTo(page, 100_000);
    }

    @ParameterizedTest
    @CsvSource({"70, 5, 25, 60", "100, 0, 0, 0", "-1, -1, 90, 60", "2, 3, 90, 60"})
    void aQueueHasTheBacklogThatIsStillInTheLog(long start, int done, long backlog, long seconds) {
        addQueue(start, done, false);
        String labels = "{group=\"g\",topic=\"jobs\",partition=\"0\"} ";
        assertThat(lines()).containsExactly("tidemark_share_backlog_records" + labels + backlog,
                "tidemark_share_oldest_record_age_seconds" + labels + seconds);
    }

    @Test
    void aQueueThatWillBeginAtTheEndHasNoBacklog() {
        addQueue(ShareState.UNDECIDED, 0, true);
        assertThat(lines()).isEmpty();
    }

    @Test
    void aStateKeepsItsLastValueWhileItsCoordinatorFailsAndGoesWithItsGroup() throws Exception {
        Summary state = new Summary(1, 0, 7, 0);
        Queue<SummaryResult> results = new ArrayDeque<>(
                List.of(state, new SummaryResult.Failed(Errors.COORDINATOR_NOT_AVAILABLE)));
        QueueStarts starts = new QueueStarts((_, callback) -> callback.accept(results.remove()));
        assertThat(QueueSeries.partitions(groups(List.of(QUEUE)))).hasSize(2).contains(FIRST);

        assertThat(starts.read(List.of(FIRST))).isEqualTo(Map.of(FIRST, state));
        assertThat(starts.read(List.of(FIRST))).isEqualTo(Map.of(FIRST, state));
        assertThat(starts.read(List.of())).isEmpty();
    }

    @Test
    void lettersAndRedrivesAreCountedEachOnTheirOwnCoordinator() {
        assertThat(letters(QUEUE)).containsExactly("tidemark_share_dead_letters{group=\"g\"} 90");
        assertThat(letters(committed("g-redrive", LETTER_TOPIC, 30, LETTERS)))
                .containsExactly("tidemark_share_redriven_letters{group=\"g\"} 20");
        assertThat(letters(committed("g-redrive", LETTER_TOPIC, 30, new Uuid(9, 9))))
                .containsExactly("tidemark_share_redriven_letters{group=\"g\"} 0");
    }

    private static List<String> letters(GroupRecord record) {
        List<GroupsState> states = groups(List.of(record));
        CommittedOffsets offsets = new CommittedOffsets(states, IMAGE);
        DeadLetterSeries series = new DeadLetterSeries(states, IMAGE, offsets,
                _ -> AutomaticLetterTopic.SELECTOR);
        setEnds(offsets);
        MetricPage own = new MetricPage();
        series.addTo(own);
        return own.toString().lines().filter(line -> !line.startsWith("#")).toList();
    }

    static Stream<List<GroupRecord>> groupsThatHoldBothPartitions() {
        ByteString classic = ByteString.copyFrom(ConsumerProtocol.serializeAssignment(
                new Assignment(List.of(new TopicPartition("jobs", 0), new TopicPartition("jobs", 1)))));
        TreeMap<TaskId, Integer> tasks = new TreeMap<>(Map.of(new TaskId("0", 0), 1, new TaskId("0", 1), 1));
        TreeMap<TaskId, TaskRole> roles = new TreeMap<>();
        tasks.keySet().forEach(each -> roles.put(each, TaskRole.ACTIVE));
        return Stream.of(
                List.of(new GroupRecord.GroupStored("g", new StoredGroup("consumer", 1, "range", "m", 0,
                        List.of(new StoredMember("m", null, "c", "h", 1, 1, ByteString.EMPTY, classic))))),
                List.of(new ConsumerGroupRecord.EpochChanged("g", new ConsumerGroupRecord.GroupEpoch(1, 0)),
                        new ConsumerGroupRecord.AssignmentChanged("g", "m", new MemberAssignment(1, 0,
                                Phase.STABLE, AssignedPartitions.since(1, BOTH), AssignedPartitions.NONE))),
                List.of(new StreamsGroupRecord.StreamsEpochChanged("g",
                        new StreamsGroupRecord.StreamsEpoch(1, 0, 0, new TreeMap<>())),
                        new StreamsGroupRecord.TopologyChanged("g", new StreamsTopology(0, List.of(
                                new Subtopology("0", List.of("jobs"), List.of(), List.of(), List.of(),
                                        List.of())))),
                        new StreamsGroupRecord.MemberTasksChanged("g", "m",
                                new MemberTasks(1, 0, Phase.STABLE, new Tasks(roles), Tasks.NONE, tasks))));
    }

    @ParameterizedTest
    @MethodSource("groupsThatHoldBothPartitions")
    void aHeldPartitionWithoutACommitCountsFromTheStartOfItsLog(List<GroupRecord> members) {
        CommittedOffsets offsets = new CommittedOffsets(
                groups(Stream.concat(members.stream(), Stream.of(committed("g", "jobs", 95, JOBS))).toList()),
                IMAGE);
        setEnds(offsets);
        offsets.forEachGroup(new GroupSeries(page, 0)::add);
        assertThat(lines()).contains("kafka_consumergroup_lag_sum{consumergroup=\"g\",topic=\"jobs\"} 5",
                "tidemark_consumergroup_uncommitted_lag{consumergroup=\"g\",topic=\"jobs\"} 90");
    }
}
