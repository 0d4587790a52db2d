package io.tidemark.broker.api.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class WaitingWritesTest {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new Uuid(1, 1), 0, "t");
    private static final int TIMEOUT_MS = 20_000;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.process("broker").shard("shard");
    private final WaitingWrites waiting = new WaitingWrites(shard, scheduler.clock());
    private final List<Integer> passed = new ArrayList<>();
    private final List<Integer> expired = new ArrayList<>();
    private boolean isLogOpen;

    /** Passes its stages as the path does, and at last waits for its turn. */
    private final class StagedWrite implements WaitingWrites.Write {
        private final int number;
        private final Queue<Predicate<StagedWrite>> stages = new ArrayDeque<>();
        private long producerId;
        private long deadlineMs;

        StagedWrite(int number) {
            this.number = number;
        }

        StagedWrite of(long producer) {
            producerId = producer;
            return this;
        }

        StagedWrite awaitingLog(int timeoutMs) {
            deadlineMs = scheduler.clock().monotonicMs() + timeoutMs;
            stages.add(write -> waiting.awaitLog(write, () -> isLogOpen));
            return this;
        }

        StagedWrite awaiting(CompletableFuture<?> result) {
            stages.add(write -> waiting.awaitResult(write, result));
            return this;
        }

        void begin() {
            stages.add(waiting::awaitTurn);
            shard.run(this::proceed);
        }

        @Override
        public WaitingWrites.Source source() {
            return new WaitingWrites.Source(PARTITION, producerId);
        }

        @Override
        public long deadlineMs() {
            return deadlineMs;
        }

        @Override
        public void proceed() {
            while (!stages.isEmpty()) {
                if (!stages.remove().test(this))
                    return;
            }
            passed.add(number);
        }

        @Override
        public void expire() {
            expired.add(number);
        }
    }

    @Test
    void writesOfAProducerContinueInTheirOrderWhileOthersPass() {
        CompletableFuture<String> first = new CompletableFuture<>();
        CompletableFuture<String> second = new CompletableFuture<>();
        new StagedWrite(1).awaiting(first).begin();
        new StagedWrite(2).awaiting(second).begin();
        new StagedWrite(3).begin();
        new StagedWrite(4).of(7).begin();
        second.complete("read");
        passMs(TIMEOUT_MS);
        assertThat(passed).containsExactly(4);
        first.complete("read");
        passMs(1);
        assertThat(passed).containsExactly(4, 1, 2, 3);
    }

    @Test
    void writeKeepsItsPlaceWhenItWaitsAgain() {
        CompletableFuture<String> schema = new CompletableFuture<>();
        new StagedWrite(1).awaitingLog(TIMEOUT_MS).awaiting(schema).begin();
        isLogOpen = true;
        new StagedWrite(2).begin();
        passMs(2 * WaitingWrites.POLL_MS);
        assertThat(passed).isEmpty();
        schema.complete("loaded");
        passMs(1);
        assertThat(passed).containsExactly(1, 2);
    }

    @Test
    void eachWriteWaitsForItsLogUntilItsOwnDeadline() {
        new StagedWrite(1).awaitingLog(2 * TIMEOUT_MS).begin();
        new StagedWrite(2).awaitingLog(TIMEOUT_MS).begin();
        passMs(TIMEOUT_MS - 1);
        assertThat(expired).isEmpty();
        passMs(1);
        assertThat(expired).containsExactly(2);
        isLogOpen = true;
        passMs(WaitingWrites.POLL_MS);
        assertThat(passed).containsExactly(1);
    }

    @Test
    void lineIsFullAtItsBoundAndGoneOnceItsWritesHaveContinued() {
        CompletableFuture<String> result = new CompletableFuture<>();
        for (int i = 0; i < WaitingWrites.MAX_WAITING; i++) {
            assertThat(waiting.isLineFull(new StagedWrite(i))).isFalse();
            new StagedWrite(i).awaiting(result).begin();
        }
        assertThat(waiting.isLineFull(new StagedWrite(0))).isTrue();
        assertThat(waiting.isLineFull(new StagedWrite(0).of(7))).isFalse();

        result.complete("read");
        scheduler.runUntilIdle(2L * WaitingWrites.MAX_WAITING);
        assertThat(passed).hasSize(WaitingWrites.MAX_WAITING).isSorted();
        assertThat(waiting.awaitTurn(new StagedWrite(0))).isTrue();
    }

    private void passMs(long ms) {
        scheduler.runForMs(ms, 1_000_000);
    }
}
