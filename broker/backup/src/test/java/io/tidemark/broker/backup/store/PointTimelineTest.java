package io.tidemark.broker.backup.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.backup.point.MemoryObjects;
import io.tidemark.broker.backup.point.ModelledBackup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Point N is really made in hour N. Unless a test sets them, the store's times are of no use. */
class PointTimelineTest {
    private static final long HOUR_MS = 3_600_000;
    private static final long MONTH_MS = 720 * HOUR_MS;

    private final MemoryObjects store = new MemoryObjects();
    private final List<PointName> names = new ArrayList<>();
    private long nowMs;
    private final PointCatalog catalog = new PointCatalog(store, () -> nowMs);

    private void points(int count, long clockErrorMs) throws IOException {
        for (int i = 0; i < count; i++)
            pointAt((names.size() + 1) * HOUR_MS + clockErrorMs);
    }

    private void pointAt(long timeMs) throws IOException {
        names.add(new PointName(ModelledBackup.HISTORY, names.size() + 1));
        catalog.publish(RestorePoint.newBuilder().setHistory(ModelledBackup.HISTORY).setNumber(names.size())
                .setTimeMs(timeMs).build());
        nowMs = (names.size() + 1) * HOUR_MS;
    }

    /** As 1.1.0 has written them, from a point in the future on. */
    private void spoiledPoints(int count) throws IOException {
        long aheadMs = (names.size() + 1) * HOUR_MS + MONTH_MS;
        for (int i = 0; i < count; i++)
            pointAt(aheadMs + i);
    }

    private void useStoreTimes() {
        names.forEach(each -> store.modifiedMs.put(each.objectName(), each.number() * HOUR_MS + 500));
    }

    private long afterHour(long hour) throws IOException {
        return catalog.lastUpTo(names, hour * HOUR_MS + HOUR_MS / 2).map(RestorePoint::getNumber).orElse(0L);
    }

    private void assertRefused(long hour) {
        assertThatThrownBy(() -> afterHour(hour)).hasMessageContaining("A clock was wrong");
    }

    @Test
    void aPointWithAWrongTimeIsNeverGuessedAndHidesNoOther() throws IOException {
        points(2, 0);
        points(1, MONTH_MS);
        points(2, 0);
        points(1, -MONTH_MS);
        points(1, 0);

        assertThat(List.of(afterHour(1), afterHour(4), afterHour(7))).containsExactly(1L,
                4L, 7L);
        List.of(0, 2, 3, 5, 6).forEach(this::assertRefused);
    }

    @Test
    void theTimesOfTheStoreDateSuchPointsAlsoMuchLater() throws IOException {
        points(2, 0);
        points(2, MONTH_MS);
        points(1, 0);
        points(2, -MONTH_MS);
        spoiledPoints(3);
        points(1, 0);
        useStoreTimes();

        for (long laterMs : List.of(0L, 2 * MONTH_MS)) {
            nowMs += laterMs;
            for (int hour = 0; hour <= names.size(); hour++)
                assertThat(afterHour(hour)).isEqualTo(hour);
        }
    }

    @Test
    void theTimesOfACopiedStoreDateNothing() throws IOException {
        points(1, 0);
        spoiledPoints(3);
        names.forEach(each -> store.modifiedMs.put(each.objectName(), nowMs));

        assertRefused(3);
        nowMs += 2 * MONTH_MS;
        assertRefused(3);
    }

    @Test
    void anOlderPointDoesNotStandInOnceAWrongTimeHasPassed() throws IOException {
        points(1, 0);
        points(1, 10 * HOUR_MS);
        points(20, 0);

        assertRefused(5);
        assertThat(afterHour(15)).isEqualTo(15);
    }

    @Test
    void aBrokerWhoseClockIsBehindStillSelects() throws IOException {
        points(5, 0);
        nowMs -= MONTH_MS;

        assertThat(afterHour(3)).isEqualTo(3);
    }

    @Test
    void aLongHistoryNeedsFewReadsAndASpoiledOneABoundedNumber() throws IOException {
        points(5_000, 0);
        store.reads = 0;
        assertThat(afterHour(3_333)).isEqualTo(3_333);
        assertThat(store.reads).isLessThan(100);

        spoiledPoints(3 * PointTimeline.MAX_READS);
        store.reads = 0;
        assertRefused(6_000);
        assertThat(store.reads).isLessThan(PointTimeline.MAX_READS + 100);
    }
}
