package io.tidemark.broker.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.scheduler.LogChange.KeyWritten;
import io.tidemark.broker.scheduler.LogChange.TransactionEnded;
import io.tidemark.broker.scheduler.ScheduleIndex.ClaimOutcome;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScheduleIndexTest {
    private static final long CLAIMANT = 1;
    private static final long OTHER = 2;

    private final ScheduleIndex index = new ScheduleIndex(0x9e3779b97f4a7c15L);
    private long nextOffset;

    private static ScheduleId id(int key) {
        return ScheduleId.of(ByteBuffer.allocate(Integer.BYTES).putInt(0, key));
    }

    private void write(int key, long dueMs, long producerId) {
        index.apply(new KeyWritten(id(key), nextOffset++, dueMs, null, producerId));
    }

    private void write(int key, long dueMs) {
        write(key, dueMs, LogChange.NO_TRANSACTION);
    }

    private List<PendingSchedule> take(long nowMs) {
        return index.take(index.waiting(), nowMs, Integer.MAX_VALUE, Set.of());
    }

    /** Takes the schedule of key 0, and claims it after other records were written. */
    private ClaimOutcome claimAfter(Runnable writes) {
        write(0, 10);
        PendingSchedule schedule = take(10).getFirst();
        writes.run();
        write(0, LogChange.NEVER, CLAIMANT);
        return index.judge(schedule, CLAIMANT, nextOffset);
    }

    @Test
    void whatPrecedesAClaimInTheLogDecidesIt() {
        assertThat(claimAfter(() -> write(1, 99))).isEqualTo(ClaimOutcome.WON);
        assertThat(claimAfter(() -> write(0, LogChange.NEVER))).isEqualTo(ClaimOutcome.OBSOLETE);
        assertThat(claimAfter(() -> write(0, 99))).isEqualTo(ClaimOutcome.CONFLICT);
        assertThat(claimAfter(() -> write(0, LogChange.NEVER, OTHER))).isEqualTo(ClaimOutcome.CONFLICT);
        assertThat(claimAfter(() -> {
            write(0, LogChange.NEVER, OTHER);
            index.apply(new TransactionEnded(OTHER, false));
        })).isEqualTo(ClaimOutcome.WON);
    }

    @Test
    void openTransactionHoldsOnlyItsOwnKeysBack() {
        write(0, 10);
        write(1, 20);
        write(0, LogChange.NEVER, OTHER);

        assertThat(take(20)).extracting(PendingSchedule::id).containsExactly(id(1));

        index.apply(new TransactionEnded(OTHER, false));

        assertThat(take(20)).extracting(PendingSchedule::id).containsExactly(id(0));
    }

    @Test
    void skippedKeysStayAndDoNotUseUpTheLimit() {
        IntStream.range(0, 4).forEach(each -> write(each, each));

        assertThat(index.take(index.waiting(), 9, 1, Set.of(id(0), id(1)))).extracting(PendingSchedule::id)
                .containsExactly(id(2));
        assertThat(index.waiting().size()).isEqualTo(3);
    }

    /** Grows to many thousand keys and shrinks again, so that the table and the queue resize in both directions. */
    @Test
    void anyHistoryLeavesWhatCompactionWouldKeep() {
        Seeds.forEach(5, seed -> new ScheduleIndexTest().replayRandomHistory(new SeededRandomness(seed)));
    }

    private void replayRandomHistory(SeededRandomness random) {
        Map<ScheduleId, KeyWritten> newest = new HashMap<>();
        Map<Long, List<KeyWritten>> open = new HashMap<>();
        Consumer<KeyWritten> commit = each -> newest.merge(each.id(), each,
                (a, b) -> a.offset() > b.offset() ? a : b);
        for (int step = 0; step < 60_000; step++) {
            long producerId = random.nextInt(4) - 1L;
            KeyWritten written = new KeyWritten(id(random.nextInt(random.oneIn(2) ? 20 : 5_000)),
                    nextOffset++,
                    random.oneIn(10) == step < 20_000 ? LogChange.NEVER : random.nextInt(1_000), null,
                    producerId);
            index.apply(written);
            if (producerId == LogChange.NO_TRANSACTION)
                commit.accept(written);
            else
                open.computeIfAbsent(producerId, _ -> new ArrayList<>()).add(written);
            if (producerId != LogChange.NO_TRANSACTION && random.oneIn(20)) {
                boolean isCommitted = !random.oneIn(3);
                index.apply(new TransactionEnded(producerId, isCommitted));
                Objects.requireNonNull(open.remove(producerId)).stream().filter(_ -> isCommitted)
                        .forEach(commit);
            }
        }
        open.keySet().forEach(each -> index.apply(new TransactionEnded(each, false)));
        List<Long> expected = newest.values().stream().filter(each -> each.dueMs() != LogChange.NEVER)
                .sorted(Comparator.comparingLong(KeyWritten::dueMs).thenComparingLong(KeyWritten::offset))
                .map(KeyWritten::offset).toList();

        assertThat(index.sizeInBytes()).isEqualTo((long) expected.size() * ScheduleIndex.SCHEDULE_BYTES);
        assertThat(ScheduleQueue.earliest(index.queues(), 100).stream().map(each -> each.offset))
                .containsExactlyElementsOf(expected.subList(0, 100));
        assertThat(take(Integer.MAX_VALUE).stream().map(each -> each.offset))
                .containsExactlyElementsOf(expected);
    }

    @Test
    void backlogForManyTopicsIsTakenByTopicAndInOrder() {
        for (int key = 0; key < 13_000; key++)
            index.apply(new KeyWritten(id(key), key, key, "topic-" + key % 1_000, LogChange.NO_TRANSACTION));

        for (int round = 0; round < 10; round++) {
            List<PendingSchedule> taken = index.take(index.waiting(), 11_999, 1_200, Set.of());

            int firstTopic = 100 * round;
            assertThat(taken).map(each -> (int) each.offset).isEqualTo(IntStream.range(0, 12_000)
                    .filter(key -> key % 1_000 >= firstTopic && key % 1_000 < firstTopic + 100).boxed()
                    .toList());
            taken.forEach(index::remove);
        }
        assertThat(index.hasTaken()).isFalse();
        assertThat(index.waiting().size()).isEqualTo(1_000);
    }
}
