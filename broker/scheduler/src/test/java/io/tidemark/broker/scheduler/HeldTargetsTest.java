package io.tidemark.broker.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.scheduler.HeldTargets.DeliveryTarget;
import io.tidemark.broker.scheduler.HeldTargets.HeldTarget;
import io.tidemark.sim.SimulatedClock;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class HeldTargetsTest {
    private static final DeliveryTarget GONE = new DeliveryTarget("gone", -1);
    private static final DeliveryTarget PICKY = new DeliveryTarget("picky", 0);

    private final SimulatedClock clock = new SimulatedClock();
    private final HeldTargets held = new HeldTargets(new TopicIdPartition(Uuid.ONE_UUID, 0, "timers"), clock);

    private static PendingSchedule schedule(int number) {
        return new PendingSchedule(new ScheduleId(number, 0), number, number, null);
    }

    private HeldTarget awaitTurn() {
        clock.advanceMs(Math.max(0, held.nextRoundMs() - clock.monotonicMs()));
        return held.next(clock.monotonicMs());
    }

    @Test
    void targetWithAHugeBacklogTakesTurnsWithOthersAndIsTriedAtLeastEveryFiveSeconds() {
        IntStream.range(1, 100_000).forEach(each -> held.holdForOutage(GONE, schedule(each), "gone"));
        held.holdForOutage(PICKY, schedule(0), "offline");
        long startMs = clock.monotonicMs();

        for (int round = 0; round < 100; round++) {
            HeldTarget next = awaitTurn();
            next.beginRound(clock.monotonicMs());
            assertThat(next.target()).isEqualTo(round % 2 == 0 ? GONE : PICKY);
        }

        assertThat(clock.monotonicMs() - startMs).isBetween(40 * 5_000L, 50 * 5_000L);
    }

    @Test
    void refusedRecordWaitsLongAndLetsLaterOnesPass() {
        PendingSchedule poison = schedule(0);
        PendingSchedule good = schedule(1);
        long startMs = clock.monotonicMs();
        held.holdAsRefused(PICKY, poison, "invalid");
        assertThat(held.holdBehindOthers(PICKY, good)).isTrue();

        assertThat(awaitTurn().beginRound(clock.monotonicMs()).first()).isSameAs(good);
        assertThat(clock.monotonicMs()).isEqualTo(startMs);

        ScheduleQueue.removeFromItsQueue(good);

        assertThat(awaitTurn().beginRound(clock.monotonicMs()).first()).isSameAs(poison);
        assertThat(clock.monotonicMs()).isEqualTo(startMs + HeldTargets.REFUSED_BACKOFF_MS);
    }

    @Test
    void targetIsForgottenWithItsLastSchedule() {
        PendingSchedule schedule = schedule(0);
        held.holdForOutage(GONE, schedule, "gone");

        ScheduleQueue.removeFromItsQueue(schedule);

        assertThat(held.nextRoundMs()).isEqualTo(Long.MAX_VALUE);
        assertThat(held.holdBehindOthers(GONE, schedule(1))).isFalse();
    }
}
