package io.tidemark.broker.api.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.replication.request.UncommittedBatch;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class InDoubtWritesTest {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new Uuid(7, 7), 0, "t");
    private static final int OLD_EPOCH = 4;
    private static final int NEW_EPOCH = 5;
    private static final ProduceResult SUCCESS = new ProduceResult(Errors.NONE, null, 10, 19, -1, 0);
    private static final ProduceResult FAILURE = ProduceResult.failed(Errors.NOT_LEADER_OR_FOLLOWER);

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("shard");
    private final ClusterImage image = ClusterImage.EMPTY.replay(List.of(Events.registered(2, 20),
            Events.unfenced(2, 20), Events.topic(PARTITION.topicId(), "t"),
            Events.created(Events.partition(PARTITION.topicId(), 0, 2).setLeaderEpoch(NEW_EPOCH))), 4)
            .after();
    private final Queue<Consumer<@Nullable ApiMessage>> requests = new ArrayDeque<>();
    private final InDoubtWrites writes = new InDoubtWrites(shard, scheduler.clock(), () -> image,
            (_, _, _, _, callback) -> requests.add(callback));
    private final List<ProduceResult> results = new ArrayList<>();

    private void add(int epoch, int timeoutMs) {
        shard.run(() -> writes.resolve(PARTITION,
                new UncommittedBatch(epoch, SUCCESS, scheduler.clock().monotonicMs() + timeoutMs), FAILURE,
                results::add));
    }

    private void passMs(int ms) {
        scheduler.runForMs(ms, 10_000);
    }

    private static PartitionData log(int epoch, long epochEnd, long highWatermark) {
        return new PartitionData().setLogStartOffset(0).setHighWatermark(highWatermark).setDivergingEpoch(
                new FetchResponseData.EpochEndOffset().setEpoch(epoch).setEndOffset(epochEnd));
    }

    private void respond(PartitionData log) {
        passMs(InDoubtWrites.POLL_MS);
        requests.remove().accept(new FetchResponseData().setResponses(List
                .of(new FetchableTopicResponse().setTopicId(PARTITION.topicId())
                        .setPartitions(List.of(log)))));
        passMs(0);
    }

    @Test
    void batchSucceedsOnlyWhenTheNewLeaderHasCommittedIt() {
        add(OLD_EPOCH, 30_000);
        passMs(1);
        requests.remove().accept(null);
        respond(new PartitionData().setErrorCode(Errors.UNKNOWN_LEADER_EPOCH.code()));
        respond(log(OLD_EPOCH, 20, 19));
        assertThat(results).isEmpty();
        respond(log(OLD_EPOCH, 20, 20));
        passMs(2 * InDoubtWrites.MAX_WAIT_MS);
        assertThat(results).containsExactly(SUCCESS);
        assertThat(requests).isEmpty();
    }

    @Test
    void batchThatTheNewLeaderHasWaitsForItsSlowFollowersUntilItsRequestTimesOut() {
        add(OLD_EPOCH, 5_000);
        add(OLD_EPOCH, 30_000);
        for (int second = 0; second < 10; second++) {
            assertThat(results).hasSize(second < 5 ? 0 : 1);
            respond(log(OLD_EPOCH, 20, 19));
            passMs(1_000);
        }
        respond(log(OLD_EPOCH, 20, 20));
        assertThat(results).containsExactly(FAILURE, SUCCESS);
    }

    @Test
    void batchFailsIfOtherRecordsMayHaveItsOffsets() {
        for (PartitionData log : List.of(log(OLD_EPOCH, 19, 50), log(OLD_EPOCH - 1, 30, 50),
                log(OLD_EPOCH, 30, 50).setLogStartOffset(30))) {
            results.clear();
            add(OLD_EPOCH, 30_000);
            respond(log);
            assertThat(results).containsExactly(FAILURE);
        }
    }

    @Test
    void eachEpochIsAskedForSeparately() {
        add(OLD_EPOCH - 1, 30_000);
        add(OLD_EPOCH, 30_000);
        respond(log(OLD_EPOCH - 1, 10, 50));
        respond(log(OLD_EPOCH, 20, 50));
        assertThat(results).containsExactly(FAILURE, SUCCESS);
    }

    @Test
    void batchFailsAtOnceWithoutALaterLeader() {
        add(NEW_EPOCH, 30_000);
        assertThat(results).containsExactly(FAILURE);
    }

    @Test
    void silentLeaderIsAwaitedUntilTheTimeoutOrTheLimit() {
        add(OLD_EPOCH, 100);
        add(OLD_EPOCH, 30_000);
        passMs(100 + InDoubtWrites.POLL_MS);
        assertThat(results).containsExactly(FAILURE);
        passMs(InDoubtWrites.MAX_WAIT_MS - 100);
        assertThat(results).containsExactly(FAILURE, FAILURE);
        assertThat(requests).hasSize(1);
    }

    @Test
    void writeBeyondTheLimitFailsAtOnce() {
        for (int i = 0; i <= InDoubtWrites.MAX_WRITES; i++)
            add(OLD_EPOCH, 30_000);
        assertThat(results).containsExactly(FAILURE);
    }

    @Test
    void shutdownOutlastsAWriteThatSlowFollowersCommitJustBeforeItsTimeout() {
        long startMs = scheduler.clock().monotonicMs();
        add(OLD_EPOCH, 30_000);
        CompletableFuture<Long> idleMs = writes.whenIdle()
                .thenApply(_ -> scheduler.clock().monotonicMs() - startMs);
        while (scheduler.clock().monotonicMs() - startMs < 29_000)
            respond(log(OLD_EPOCH, 20, 19));
        respond(log(OLD_EPOCH, 20, 20));
        passMs(1_000);
        assertThat(results).containsExactly(SUCCESS);
        assertThat(idleMs.getNow(Long.MAX_VALUE)).isLessThan(InDoubtWrites.MAX_STOP_DELAY_MS);
    }

    @Test
    void shutdownWaitsUntilClientsCouldReadTheirResponses() {
        add(OLD_EPOCH, 30_000);
        CompletableFuture<Void> idle = writes.whenIdle();
        respond(log(OLD_EPOCH, 20, 20));
        passMs(InDoubtWrites.LINGER_MS - 1);
        assertThat(idle).isNotDone();
        passMs(2 * InDoubtWrites.POLL_MS);
        assertThat(idle).isDone();
    }
}
