package io.tidemark.broker.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.fetch.FetchKey;
import io.tidemark.broker.fetch.FetchSession.SessionResult;
import io.tidemark.broker.fetch.PipelineFields;
import io.tidemark.broker.fetch.ShardHints;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.common.disk.DirectoryWrites;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.partition.SimulatedReplicas;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.space.DiskSpace;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 1 follows broker 2, which cannot be reached at first. */
class LeaderFetcherTest {
    private static final int SELF = 1;
    private static final int LEADER = 2;
    private static final TopicIdPartition ID = new TopicIdPartition(new Uuid(1, 1), 0, "t");
    private static final int MAX_STEPS = 100_000;
    private static final int MAX_WAIT_MS = 500;
    private static final int MAX_BYTES = 10 << 20;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedProcess process = scheduler.process("broker");
    private final SimulatedShard shard = process.shard("shard");
    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final LeaderContact contact = new LeaderContact(scheduler.clock());
    private final ShardFetchers fetchers = new ShardFetchers(
            new ShardFetchers.Context(shard, scheduler.clock(), SELF, () -> 10,
                    this::addressOf, (_, _, _, listener) -> connected(listener),
                    new FetchSettings(MAX_WAIT_MS, 1, MAX_BYTES, MAX_BYTES, 1_000,
                            new FetchSettings.GrowthLimits(MAX_BYTES, MAX_BYTES, MAX_BYTES)),
                    contact));
    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final LogStore store = SimulatedReplicas.store(SELF, disk, scheduler.clock(),
            new SeededRandomness(1),
            faults, 10, LogConfig.DEFAULT, List.of(Path.of("/data")));
    private final ReplicaContext replicas = SimulatedReplicas.context(shard, scheduler.clock(),
            process.pool("io", 1, 10, 0), faults, fetchers);
    private final Partition partition = openPartition(ID);
    private final List<SentRequest> requests = new ArrayList<>();
    private boolean isReachable;
    private final List<Integer> closed = new ArrayList<>();
    private int connections;
    private int attempts;
    private int epoch;

    /** How long the leader takes to answer a probe; it answers none with 0. */
    private int roundTripMs;

    /** A request over the connection with this number. */
    private record SentRequest(int connection, FetchRequestData request, Consumer<ApiMessage> response) {}

    @BeforeEach
    void follow() {
        assign(LEADER);
        passMs(5_000);
        assertThat(attempts).isGreaterThan(4);
    }

    @Test
    void unreachableLeaderIsRetried() {
        int before = attempts;
        passMs(10_000);
        assertThat(attempts - before).isBetween(9, 12);
        assertThat(contact.silentMs()).containsOnlyKeys(LEADER)
                .hasEntrySatisfying(LEADER, silentMs -> assertThat(silentMs).isBetween(14_000L, 15_000L));
    }

    @Test
    void unreachableBrokerIsNotRetriedOnceThisBrokerLeads() {
        assign(SELF);
        int before = attempts;
        passMs(10_000);
        assertThat(attempts).isEqualTo(before);
        assertThat(contact.silentMs()).isEmpty();
    }

    @Test
    void unreachableBrokerIsRetriedOnceItLeadsAgain() {
        assign(SELF);
        passMs(10_000);
        int before = attempts;
        assign(LEADER);
        passMs(2_000);
        assertThat(attempts).isGreaterThan(before);
    }

    @Test
    void atHighThroughputTheLeaderStillAnswersAtOnce() {
        isReachable = true;
        passMs(2_000);
        answer(FetchSettings.HIGH_THROUGHPUT_BYTES);
        assertThat(lastRequest().maxWaitMs()).isEqualTo(MAX_WAIT_MS);
        assertThat(lastRequest().minBytes()).isEqualTo(1);
    }

    /** Otherwise a writer would wait until the logs of other partitions are copied. */
    @Test
    void followersThatCatchUpHaveSmallResponsesOverAnotherConnection() {
        isReachable = true;
        passMs(2_000);
        assertThat(lastRequest().maxBytes()).isEqualTo(FetchSizer.MIN_LIGHT_BYTES);
        SentRequest inSync = requests.getLast();
        assign(LEADER, BrokerIds.of(LEADER));
        passMs(1);
        int catchingUp = requests.getLast().connection();
        assertThat(catchingUp).isNotEqualTo(inSync.connection());
        assertThat(lastRequest().maxBytes()).isLessThan(MAX_BYTES / 4);
        answer(100);
        assertThat(requests.getLast().connection()).isEqualTo(catchingUp);

        assign(LEADER);
        passMs(1);
        assertThat(closed).containsExactly(catchingUp);
        shard.run(() -> inSync.response().accept(new FetchResponseData().setSessionId(1)));
        passMs(1);
        assertThat(requests.getLast().connection()).isEqualTo(inSync.connection());
    }

    @Test
    void allFollowersThatCatchUpPauseOnceTheirDiskHasNoRoom() {
        AtomicBoolean hasRoom = new AtomicBoolean(true);
        store.directories().getFirst().paceBy(new DirectoryWrites() {
            @Override
            public double bytesPerMs() {
                return hasRoom.get() ? Double.POSITIVE_INFINITY : 0;
            }
        });
        assign(LEADER, BrokerIds.of(LEADER));
        assign(openPartition(new TopicIdPartition(ID.topicId(), 1, "t")), LEADER, BrokerIds.of(LEADER));
        isReachable = true;
        passMs(2_000);
        int before = requests.size();

        hasRoom.set(false);
        answer(requests.getLast(), 100);
        passMs(1_000);
        assertThat(requests).hasSize(before);

        hasRoom.set(true);
        passMs(100);
        assertThat(lastRequest().topics().getFirst().partitions()).hasSize(2);
    }

    @Test
    void allPartitionsOfATopicLeaveTheSessionUntilASlowDiskHasTakenItsRecords() {
        store.directories().getFirst().paceBy(new DirectoryWrites() {
            @Override
            public double bytesPerMs() {
                return 1_000;
            }
        });
        assign(openPartition(new TopicIdPartition(ID.topicId(), 1, "t")), LEADER, BrokerIds.of(SELF, LEADER));
        assign(openPartition(new TopicIdPartition(new Uuid(2, 2), 0, "idle")), LEADER,
                BrokerIds.of(SELF, LEADER));
        isReachable = true;
        passMs(2_000);

        answer(requests.getLast(), 600_000);
        passMs(1);
        assertThat(requests.stream().flatMap(each -> each.request().forgottenTopicsData().stream()))
                .singleElement().satisfies(topic -> {
                    assertThat(topic.topicId()).isEqualTo(ID.topicId());
                    assertThat(topic.partitions()).containsExactlyInAnyOrder(0, 1);
                });
    }

    /** The leader would not repeat the high watermark of the response that came in between. */
    @Test
    void followerThatReturnsIntoSyncAtTheSameOffsetIsAddedToTheSessionAgain() {
        assign(openPartition(new TopicIdPartition(ID.topicId(), 1, "t")), LEADER, BrokerIds.of(SELF, LEADER));
        isReachable = true;
        passMs(2_000);
        SentRequest inSync = requests.getLast();
        assign(LEADER, BrokerIds.of(LEADER));
        passMs(1);
        assign(LEADER);
        passMs(1);
        shard.run(() -> inSync.response().accept(new FetchResponseData().setSessionId(1)));
        passMs(1);
        assertThat(lastRequest().forgottenTopicsData()).hasSize(1);
        assertThat(lastRequest().topics()).isEmpty();
        shard.run(() -> requests.getLast().response().accept(new FetchResponseData().setSessionId(1)));
        passMs(1);
        assertThat(lastRequest().forgottenTopicsData()).isEmpty();
        assertThat(lastRequest().topics()).hasSize(1);
    }

    @Test
    void heavilyWrittenTopicHasAnotherConnectionUntilItCalmsDown() {
        BrokerIds isr = BrokerIds.of(SELF, LEADER);
        assign(openPartition(new TopicIdPartition(ID.topicId(), 1, "t")), LEADER, isr);
        assign(openPartition(new TopicIdPartition(new Uuid(2, 2), 0, "light")), LEADER, isr);
        isReachable = true;
        passMs(2_000);
        SentRequest light = requests.getLast();
        answer(light, 500_000);
        answer(lastRequestAt(1), 500_000);
        SentRequest bulk = lastRequestAt(2);
        assertThat(bulk.request().topics()).singleElement()
                .satisfies(topic -> assertThat(topic.partitions()).as("also the idle one").hasSize(2));
        assertThat(bulk.connection()).isNotEqualTo(light.connection());

        passMs(BulkTopics.CALM_MS + 1);
        answer(bulk, 100);
        SentRequest waiting = requests.stream().filter(each -> each.connection() == light.connection())
                .toList()
                .getLast();
        shard.run(() -> waiting.response().accept(new FetchResponseData().setSessionId(1)));
        passMs(1);
        assertThat(lastRequestAt(3).connection()).isEqualTo(light.connection());
    }

    @Test
    void piecesThatArriveInOneTurnAreAllAppended() {
        List<SentRequest> inFlight = fillPipeline();
        shard.run(() -> {
            answerAt(inFlight.getFirst(), 3);
            answerAt(inFlight.getLast(), 4);
        });
        passMs(1);
        assertThat(lastRequestAt(5)).isEqualTo(requests.getLast());
    }

    @Test
    void pieceThatDoesNotContinueTheLogIsFetchedAgainPlainly() {
        List<SentRequest> inFlight = fillPipeline();
        shard.run(() -> answerAt(inFlight.getFirst(), 4));
        passMs(100);
        shard.run(() -> answerAt(inFlight.getLast(), 5));
        passMs(100);
        assertThat(partition.log().logEndOffset()).isEqualTo(3);
        assertThat(lastRequestAt(3)).isEqualTo(requests.getLast());
        assertThat(PipelineFields.inFlight(lastRequest())).isZero();
    }

    @Test
    void pieceOfAnEarlierLeaderEpochIsIgnored() {
        List<SentRequest> inFlight = fillPipeline();
        assign(LEADER);
        passMs(1);
        shard.run(() -> answerAt(inFlight.getFirst(), 3));
        passMs(1);
        assertThat(partition.log().logEndOffset()).isEqualTo(3);
    }

    @Test
    void partitionOnAnotherShardOfTheLeaderHasAConnectionOfItsOwnInThatEpoch() {
        isReachable = true;
        passMs(2_000);
        int usual = requests.getLast().connection();

        answerWithHint(3);
        int extra = lastRequestAt(1).connection();
        assertThat(extra).isNotEqualTo(usual);

        assign(LEADER);
        passMs(ShardFetchers.EXTRA_IDLE_MS + 1);
        assertThat(closed).containsExactly(extra);
    }

    @Test
    void hintsOpenNoMoreConnectionsThanTheMemoryAllows() {
        isReachable = true;
        passMs(2_000);

        for (int leaderShard = 0; leaderShard < ShardFetchers.MAX_EXTRA_FETCHERS; leaderShard++)
            answerWithHint(leaderShard);

        assertThat(connections).isEqualTo(1 + MAX_BYTES / (2 << 20));
        assertThat(partition.log().logEndOffset()).isEqualTo(ShardFetchers.MAX_EXTRA_FETCHERS);
    }

    @Test
    void aSyncedFollowerKeepsFetchingAndReportsOnlyWhatIsOnItsDisk() {
        Queue<Runnable> flushes = new ArrayDeque<>();
        store.directories().getFirst().paceBy(new DirectoryWrites() {
            @Override
            public Executor flushThreads(Executor shared, boolean isAwaited) {
                return flushes::add;
            }
        });
        shard.run(() -> partition.reconfigure(LogConfig.DEFAULT.with(LogConfig.Flushing.ALWAYS)));
        flushes.remove().run();
        isReachable = true;
        passMs(2_000);
        for (int offset = 0; offset < 3; offset++) {
            shard.run(() -> answerAt(requests.getLast(), partition.log().logEndOffset()));
            passMs(1);
            assertThat(PipelineFields.inFlight(lastRequest())).isOne();
            assertThat(lastRequest().topics()).as("the position stays").isEmpty();
        }
        assertThat(partition.log().logEndOffset()).isEqualTo(3);

        flushes.remove().run();
        passMs(1);
        assertThat(PipelineFields.inFlight(lastRequest())).isEqualTo(2);
        assertThat(lastRequest().topics().getFirst().partitions()).singleElement().satisfies(at -> {
            assertThat(at.fetchOffset()).isOne();
            assertThat(at.lastFetchedEpoch()).isEqualTo(epoch);
        });
    }

    @Test
    void aFollowerWithoutRoomAsksForOffsetsOnceASecondUntilItHasRoom() throws IOException {
        DiskSpace space = store.directories().getFirst().space();
        disk.faults().limitBytes(Path.of("/data"), 1L << 30);
        space.reserve(1L << 40);
        space.look(scheduler.clock().monotonicMs());
        isReachable = true;
        passMs(2_000);
        assertThat(askedBytes()).isEqualTo(FetchReader.Follower.NO_ROOM);

        SentRequest first = requests.getLast();
        FetchResponseData offsets = response(0, 1);
        offsets.responses().getFirst().partitions().getFirst().setRecords(MemoryRecords.EMPTY);
        shard.run(() -> first.response().accept(offsets));
        passMs(900);
        assertThat(requests.getLast()).isSameAs(first);

        space.reserve(1);
        space.look(scheduler.clock().monotonicMs());
        passMs(200);
        assertThat(askedBytes()).isPositive();
    }

    private int askedBytes() {
        return lastRequest().topics().getFirst().partitions().getFirst().partitionMaxBytes();
    }

    /** Answers the newest request with a record and a hint, and those that then wait on other connections. */
    private void answerWithHint(int leaderShard) {
        FetchResponseData response = response(partition.log().logEndOffset(), 100);
        ShardHints.set(response.responses().getFirst().partitions().getFirst(), leaderShard);
        int before = requests.size();
        shard.run(() -> requests.getLast().response().accept(response));
        passMs(1);
        while (requests.size() > before + 1 || lastRequest().topics().isEmpty()) {
            SentRequest outdated = requests.get(before++);
            shard.run(() -> outdated.response().accept(new FetchResponseData().setSessionId(1)));
            passMs(1);
        }
    }

    /** Copies three records from a distant leader, and returns the two fetches that are in flight then. */
    private List<SentRequest> fillPipeline() {
        isReachable = true;
        roundTripMs = 30;
        passMs(2_000);
        for (int i = 0; i < 3; i++) {
            shard.run(() -> answerAt(requests.getLast(), partition.log().logEndOffset()));
            passMs(roundTripMs + 1);
        }
        assertThat(PipelineFields.inFlight(lastRequest())).isEqualTo(2);
        return List.copyOf(requests.subList(requests.size() - 2, requests.size()));
    }

    /** Answers with one record, as a leader that pipelines. On the shard. */
    private void answerAt(SentRequest sent, long offset) {
        SessionResult result = new SessionResult(new FetchKey(ID.topicId(), "", 0),
                FetchedPartition.failed(Errors.NONE), true, offset);
        sent.response().accept(PipelineFields.answer(sent.request(), response(offset, 100), List.of(result)));
    }

    private SentRequest lastRequestAt(long offset) {
        return requests.stream().filter(each -> each.request().topics().stream()
                .flatMap(topic -> topic.partitions().stream()).anyMatch(at -> at.fetchOffset() == offset))
                .toList().getLast();
    }

    private FetchRequestData lastRequest() {
        return requests.getLast().request();
    }

    /** Answers the last request with one record of this size. */
    private void answer(int bytes) {
        int before = requests.size();
        answer(requests.getLast(), bytes);
        assertThat(requests).hasSize(before + 1);
    }

    private void answer(SentRequest request, int bytes) {
        shard.run(() -> request.response().accept(response(partition.log().logEndOffset(), bytes)));
        passMs(1);
    }

    private FetchResponseData response(long offset, int bytes) {
        MemoryRecords records = MemoryRecords.withRecords(offset, Compression.NONE, epoch,
                new SimpleRecord(new byte[bytes]));
        FetchableTopicResponse topic = new FetchableTopicResponse().setTopicId(ID.topicId());
        topic.partitions().add(new PartitionData().setHighWatermark(offset).setLogStartOffset(0)
                .setRecords(records));
        return new FetchResponseData().setSessionId(1).setResponses(List.of(topic));
    }

    private RequestLink connected(BrokerLink.Listener listener) {
        int number = ++connections;
        shard.execute(listener::onConnected);
        return new RequestLink() {
            @Override
            public boolean isConnected() {
                return true;
            }

            @Override
            public boolean canSend() {
                return true;
            }

            @Override
            public void send(short version, ApiMessage request, Consumer<ApiMessage> response) {
                if (request instanceof FetchRequestData fetch)
                    requests.add(new SentRequest(number, fetch, response));
                else if (roundTripMs > 0)
                    shard.schedule(roundTripMs, () -> response.accept(new ApiVersionsResponseData()));
            }

            @Override
            public void close() {
                closed.add(number);
            }
        };
    }

    private Optional<io.tidemark.common.metadata.record.Listener> addressOf(int broker) {
        assertThat(broker).isEqualTo(LEADER);
        attempts++;
        return isReachable ? Optional.of(io.tidemark.common.metadata.record.Listener.newBuilder()
                .setHost("two").setPort(9092).build()) : Optional.empty();
    }

    private void assign(int leader) {
        assign(leader, BrokerIds.of(SELF, LEADER));
    }

    private void assign(int leader, BrokerIds isr) {
        assign(partition, leader, isr);
    }

    private void assign(Partition follower, int leader, BrokerIds isr) {
        epoch++;
        shard.run(() -> follower.assign(
                new PartitionRegistration(leader, epoch, epoch, BrokerIds.of(SELF, LEADER), isr, null)));
    }

    private void passMs(long ms) {
        scheduler.runForMs(ms, MAX_STEPS);
    }

    private Partition openPartition(TopicIdPartition id) {
        return SimulatedReplicas.open(replicas, store, id, 1);
    }
}
