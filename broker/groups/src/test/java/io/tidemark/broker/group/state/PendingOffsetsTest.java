package io.tidemark.broker.group.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.committed.PendingOffset;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks transactional offsets against the rule that the last one in the log wins. */
class PendingOffsetsTest {
    private static final long PLAIN = -1;
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    /**
     * One record.
     *
     * @param transaction the transaction that it belongs to, or {@link #PLAIN}
     * @param offset null for a tombstone
     */
    private record Entry(String group, TopicPartition partition, long transaction,
            @Nullable CommittedOffset offset) {
        GroupRecord asRecord() {
            return offset == null ? new GroupRecord.OffsetDeleted(group, partition)
                    : new GroupRecord.OffsetCommitted(group, partition, offset);
        }
    }

    private static CommittedOffset offset(long offset) {
        return new CommittedOffset(offset, -1, "", 0, -1, Uuid.ZERO_UUID, CommittedOffset.NOT_ON_COPY);
    }

    private static GroupRecord committed(long offset) {
        return new GroupRecord.OffsetCommitted("g", PARTITION, offset(offset));
    }

    private static long offsetIn(GroupsState state) {
        CommittedOffset offset = state.offsets("g").get(PARTITION);
        return offset == null ? -1 : offset.offset();
    }

    @Test
    void theLastOffsetInTheLogWinsAndNotTheLastTransactionToEnd() {
        GroupsState both = GroupsState.EMPTY.with(1, committed(10)).with(2, committed(20));
        assertThat(offsetIn(both)).isEqualTo(-1);
        assertThat(offsetIn(both.endTransaction(2, true).endTransaction(1, true))).isEqualTo(20);
        assertThat(offsetIn(both.endTransaction(1, true).endTransaction(2, true))).isEqualTo(20);
        assertThat(offsetIn(both.endTransaction(1, true).endTransaction(2, false))).isEqualTo(10);
        assertThat(offsetIn(both.endTransaction(2, false).endTransaction(1, true))).isEqualTo(10);
        assertThat(offsetIn(both.with(committed(30)).endTransaction(1, true))).isEqualTo(30);
        assertThat(offsetIn(both.with(new GroupRecord.OffsetDeleted("g", PARTITION)).endTransaction(2, true)))
                .isEqualTo(-1);
        assertThat(offsetIn(both.with(1, committed(11)).endTransaction(1, true))).as("written twice")
                .isEqualTo(11);
    }

    @Test
    void aGroupWithOnlyPendingOffsetsExists() {
        GroupsState waits = GroupsState.EMPTY.with(1, committed(10));
        assertThat(waits.groupIds()).containsExactly("g");
        assertThat(waits.with(1, new GroupRecord.OffsetCommitted("h", PARTITION, offset(1))).groupIds())
                .containsExactly("g", "h");
        assertThat(waits.endTransaction(1, true).groupIds()).containsExactly("g");
        assertThat(waits.endTransaction(1, false).groupIds()).isEmpty();
        assertThat(waits.endTransaction(2, true).pendingOffsets("g")).containsOnlyKeys(PARTITION);
    }

    /** A log of random transactions, and the state that results from the rule. */
    private static final class History {
        private final SeededRandomness random;
        private final List<Entry> log = new ArrayList<>();
        private final Map<Long, Long> open = new HashMap<>();
        private final Set<Long> aborted = new HashSet<>();
        private long transactions;
        private GroupsState state = GroupsState.EMPTY;

        History(long seed) {
            random = new SeededRandomness(seed);
        }

        void step(int number) {
            long producer = random.nextInt(4);
            Long transaction = open.get(producer);
            if (random.oneIn(6)) {
                boolean isCommit = random.oneIn(2);
                state = state.endTransaction(producer, isCommit);
                open.remove(producer);
                if (transaction != null && !isCommit)
                    aborted.add(transaction);
                return;
            }
            boolean isPlain = random.oneIn(5);
            long of = isPlain ? PLAIN : open.computeIfAbsent(producer, _ -> ++transactions);
            Entry entry = new Entry("g" + random.nextInt(2), new TopicPartition("t", random.nextInt(3)), of,
                    isPlain && random.oneIn(2) ? null : offset(number));
            log.add(entry);
            state = isPlain ? state.with(entry.asRecord()) : state.with(producer, entry.asRecord());
        }

        void check(String where) {
            Map<String, Map<TopicPartition, CommittedOffset>> count = new TreeMap<>();
            Map<String, Map<TopicPartition, Map<Long, CommittedOffset>>> wait = new TreeMap<>();
            for (Entry each : log) {
                if (aborted.contains(each.transaction()))
                    continue;
                Map<TopicPartition, Map<Long, CommittedOffset>> waiting = wait.computeIfAbsent(each.group(),
                        _ -> new HashMap<>());
                if (open.containsValue(each.transaction())) {
                    waiting.computeIfAbsent(each.partition(), _ -> new HashMap<>()).put(each.transaction(),
                            each.offset());
                    continue;
                }
                waiting.remove(each.partition());
                Map<TopicPartition, CommittedOffset> offsets = count.computeIfAbsent(each.group(),
                        _ -> new HashMap<>());
                offsets.remove(each.partition());
                if (each.offset() != null)
                    offsets.put(each.partition(), each.offset());
            }
            Set<String> there = new HashSet<>();
            for (String group : List.of("g0", "g1")) {
                Map<TopicPartition, CommittedOffset> offsets = count.getOrDefault(group, Map.of());
                Map<TopicPartition, Map<Long, CommittedOffset>> waiting = wait.getOrDefault(group, Map.of());
                if (!offsets.isEmpty() || !waiting.isEmpty())
                    there.add(group);
                assertThat(state.offsets(group)).as(where).isEqualTo(offsets);
                assertThat(Set.copyOf(state.pendingOffsets(group).keySet())).as(where)
                        .isEqualTo(waiting.keySet());
                waiting.forEach((partition, all) -> assertThat(state.pendingOffsets(group).get(partition))
                        .as(where)
                        .extracting(PendingOffset::offset).containsExactlyInAnyOrderElementsOf(all.values()));
            }
            assertThat(Set.copyOf(state.groupIds())).as(where).isEqualTo(there);
        }
    }

    @Test
    void randomTransactionsFollowTheRule() {
        for (long seed = 0; seed < 200; seed++) {
            History history = new History(seed);
            for (int i = 0; i < 120; i++) {
                history.step(i);
                history.check("seed " + seed + " step " + i);
            }
        }
    }
}
