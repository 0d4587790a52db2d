package io.tidemark.common.admin.schedules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import io.tidemark.sim.SimulatedClock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RepeatedSchedulesTest {
    private static final long HOUR_MS = 3_600_000;
    private static final long WRITTEN_MS = SimulatedClock.START_WALL_MS - 2 * HOUR_MS;
    private static final long DUE_MS = WRITTEN_MS + HOUR_MS;

    private final MemoryLogs logs = new MemoryLogs();
    private final Producer<byte[], byte[]> producer = logs.producer();
    private final Set<String> checkedTargets = new HashSet<>();

    private ConsumerRecord<byte[], byte[]> schedule(String id) {
        return logs.append("timers", WRITTEN_MS, id, "value",
                Map.of("scheduler-delay-ms", "" + HOUR_MS, "scheduler-target-topic", "mail"));
    }

    private ConsumerRecord<byte[], byte[]> deliver(ConsumerRecord<byte[], byte[]> schedule,
            String... changedHeader) {
        Map<String, String> headers = new HashMap<>(Map.of("scheduler-key", Utils.utf8(schedule.key()),
                "scheduler-topic", "timers",
                "scheduler-offset", "" + schedule.offset(), "scheduler-timestamp", "" + WRITTEN_MS / 1_000));
        if (changedHeader.length > 0)
            headers.put(changedHeader[0], changedHeader[1]);
        return logs.append("mail", DUE_MS, "any", "value", headers);
    }

    private long end(RepeatedSchedules.@Nullable TombstoneProducer tombstones, int maxBytes)
            throws CommandException {
        return new RepeatedSchedules("timers",
                new RangeReader(logs.consumer(IsolationLevel.READ_COMMITTED), logs.clock, 1_000),
                new RangeReader(logs.consumer(IsolationLevel.READ_UNCOMMITTED), logs.clock, 1_000),
                checkedTargets::addAll, tombstones, maxBytes).end();
    }

    private long end() throws CommandException {
        return end(() -> producer, RepeatedSchedules.MAX_BYTES);
    }

    @Test
    void onlyACommittedDeliveryOfThatVeryScheduleEndsIt() throws Exception {
        deliver(schedule("delivered"));
        deliver(logs.append("timers", WRITTEN_MS, "delivered at a time", "value",
                Map.of("scheduler-epoch", DUE_MS / 1_000 + ".25", "scheduler-target-topic", "mail")));
        schedule("waiting");
        logs.abort(deliver(schedule("aborted")));
        deliver(schedule("replaced"));
        schedule("replaced");
        deliver(schedule("of another topic"), "scheduler-topic", "others");
        deliver(schedule("of an earlier topic"), "scheduler-timestamp", "1");
        logs.append("timers", WRITTEN_MS, "without a target", "value",
                Map.of("scheduler-epoch", "0", "scheduler-target-topic", "gone"));
        logs.append("timers", WRITTEN_MS, "malformed", "value", Map.of("scheduler-target-topic", "mail"));
        deliver(schedule("claimed"));
        logs.append("timers", DUE_MS, "claimed", null, Map.of());

        assertThat(end(null, RepeatedSchedules.MAX_BYTES)).isEqualTo(2);
        assertThat(logs.liveKeys("timers")).hasSize(9);
        assertThat(checkedTargets).containsOnly("mail", "gone");
        assertThat(end()).isEqualTo(2);
        assertThat(logs.liveKeys("timers")).containsExactlyInAnyOrder("waiting", "aborted", "replaced",
                "of another topic",
                "of an earlier topic", "without a target", "malformed");
        assertThat(end()).isZero();
    }

    @Test
    void aScheduleThatIsWrittenMeanwhileSurvives() throws Exception {
        deliver(schedule("a"));
        deliver(schedule("b"));
        assertThatThrownBy(() -> end(() -> {
            schedule("b");
            return producer;
        }, RepeatedSchedules.MAX_BYTES)).hasMessageContaining("repeat the command");
        assertThat(logs.liveKeys("timers")).containsOnly("a", "b");

        assertThat(end()).isOne();
        assertThat(logs.liveKeys("timers")).containsOnly("b");
    }

    @Test
    void aDeliveryBehindAnOpenTransactionIsNotTakenForMissing() {
        logs.leaveOpen(logs.append("mail", DUE_MS, "other", "value", Map.of()));
        deliver(schedule("a"));
        assertThatThrownBy(this::end).hasMessageContaining("mail-0 at offset 0");
    }

    @Test
    void targetsAreReadOnlyFromTheFirstDueTime() throws Exception {
        for (int i = 0; i < 1_000; i++)
            logs.append("mail", WRITTEN_MS, "old", "value", Map.of());
        deliver(schedule("a"));
        assertThat(end()).isOne();
        assertThat(logs.reads).containsEntry("mail", 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {50_000, RepeatedSchedules.MAX_BYTES})
    void farMoreThanFitIntoTheHeapOrIntoATransactionAreEnded(int maxBytes) throws Exception {
        for (int i = 0; i < 10_000; i++)
            deliver(schedule("id-" + i));
        schedule("waiting");
        assertThat(end(() -> producer, maxBytes)).isEqualTo(10_000);
        assertThat(logs.liveKeys("timers")).containsOnly("waiting");
    }
}
