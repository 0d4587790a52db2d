package io.tidemark.testing.faults.schedules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.faults.schedules.ScheduleChecker.SchedulePromise;
import io.tidemark.testing.faults.schedules.ScheduleChecker.SeenDelivery;
import io.tidemark.testing.faults.schedules.ScheduleChecker.SentChange;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ScheduleCheckerTest {
    private final List<SentChange> sent = new ArrayList<>();
    private final List<SeenDelivery> seen = new ArrayList<>();

    private void write(OptionalLong dueMs, OptionalLong acknowledgedMs) {
        sent.add(new SentChange(new ScheduleChange("a", sent.size(), dueMs), acknowledgedMs));
    }

    private void schedule(long dueMs, long acknowledgedMs) {
        write(OptionalLong.of(dueMs), OptionalLong.of(acknowledgedMs));
    }

    private void cancel(long acknowledgedMs) {
        write(OptionalLong.empty(), OptionalLong.of(acknowledgedMs));
    }

    private void deliver(int version, long readMs) {
        deliverFrom(seen.size(), version, readMs);
    }

    private void deliverFrom(long sourceOffset, int version, long readMs) {
        seen.add(new SeenDelivery("a", version, sourceOffset, 0, seen.size(), readMs));
    }

    private Set<SchedulePromise> broken() {
        return new ScheduleChecker(sent, seen, dueMs -> dueMs).broken();
    }

    @Test
    void anAcknowledgedScheduleMustBeDeliveredExactlyOnce() {
        schedule(100, 10);
        assertThat(broken()).containsExactly(SchedulePromise.LOST);
        deliver(0, 100);
        assertThat(broken()).isEmpty();
        deliver(0, 200);
        assertThat(broken()).containsExactly(SchedulePromise.TWICE);
        assertThat(new ScheduleChecker(sent, seen, dueMs -> dueMs).findings()).singleElement().asString()
                .contains("more than once", "id=a");
    }

    @Test
    void anIdempotentWriteHasNoCopies() {
        schedule(100, 120);
        deliverFrom(7, 0, 100);
        deliverFrom(9, 0, 130);
        assertThat(broken()).containsExactly(SchedulePromise.TWICE);
    }

    @Test
    void aDeliveryMayBeEarlyOnlyByTheErrorOfTheClocks() {
        schedule(100, 10);
        deliver(0, 99);
        assertThat(broken()).containsExactly(SchedulePromise.EARLY);
        assertThat(new ScheduleChecker(sent, seen, dueMs -> dueMs - 1).broken()).isEmpty();
    }

    @Test
    void aTimelyCancellationForbidsTheDelivery() {
        schedule(100, 10);
        cancel(99);
        assertThat(broken()).isEmpty();
        deliver(0, 150);
        assertThat(broken()).containsExactly(SchedulePromise.REVOKED);
    }

    @Test
    void aLateCancellationAllowsBothOutcomes() {
        schedule(100, 10);
        cancel(100);
        assertThat(broken()).isEmpty();
        deliver(0, 150);
        assertThat(broken()).isEmpty();
    }

    @Test
    void aCancellationWithoutAResponseAllowsBothOutcomes() {
        schedule(100, 10);
        write(OptionalLong.empty(), OptionalLong.empty());
        assertThat(broken()).isEmpty();
        deliver(0, 150);
        assertThat(broken()).isEmpty();
    }

    @Test
    void aTimelyReplacementForbidsTheEarlierVersion() {
        schedule(100, 10);
        schedule(300, 50);
        deliver(1, 300);
        assertThat(broken()).isEmpty();
        deliver(0, 150);
        assertThat(broken()).containsExactly(SchedulePromise.REVOKED);
    }

    @Test
    void theDeliveryOfAnEarlierVersionMustNotEraseItsReplacement() {
        schedule(100, 10);
        schedule(300, 101);
        deliver(0, 150);
        assertThat(broken()).containsExactly(SchedulePromise.LOST);
    }

    @Test
    void afterAReplacementWithoutAResponseOneOfTheVersionsMustBeDelivered() {
        schedule(100, 10);
        write(OptionalLong.of(300), OptionalLong.empty());
        assertThat(broken()).containsExactly(SchedulePromise.LOST);
        deliver(1, 300);
        assertThat(broken()).isEmpty();
    }

    @Test
    void onlyWhatWasWrittenMayBeDelivered() {
        deliver(0, 100);
        assertThat(broken()).containsExactly(SchedulePromise.FOREIGN);
        write(OptionalLong.of(100), OptionalLong.empty());
        assertThat(broken()).isEmpty();
    }
}
