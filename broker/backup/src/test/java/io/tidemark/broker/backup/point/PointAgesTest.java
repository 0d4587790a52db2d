package io.tidemark.broker.backup.point;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.backup.store.HistoryFork;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.sim.SimulatedClock;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PointAgesTest {
    private static final long HOUR_MS = 3_600_000;
    private static final long MONTH_MS = 720 * HOUR_MS;

    private final SimulatedClock clock = new SimulatedClock();
    private final PointCatalog catalog = new PointCatalog(new MemoryObjects());
    private PointAges ages = new PointAges(clock, HOUR_MS);
    private PointIdentity newest = PointIdentity.getDefaultInstance();

    private void hourlyPoints(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            clock.advanceMs(HOUR_MS);
            RestorePoint point = RestorePoint.newBuilder().setHistory(ModelledBackup.HISTORY)
                    .setNumber(newest.getNumber() + 1).setTimeMs(clock.wallMs()).build();
            catalog.publish(point);
            newest = PointSuccession.identityOf(point);
            ages.observe(newest);
        }
    }

    private void restart(long intervalMs) {
        ages = new PointAges(clock, intervalMs);
        ages.observe(newest);
    }

    private long lastAsOldAs(long hours) throws IOException {
        return ages.lastAsOldAs(hours * HOUR_MS, newest, catalog);
    }

    @Test
    void jumpsOfTheClockNeitherHastenNorStopExpiry() throws IOException {
        hourlyPoints(5);
        clock.jumpWallMs(MONTH_MS);
        hourlyPoints(2);
        assertThat(lastAsOldAs(4)).isEqualTo(3);

        clock.jumpWallMs(-2 * MONTH_MS);
        hourlyPoints(3);
        assertThat(lastAsOldAs(4)).isEqualTo(6);
    }

    @Test
    void aRestartKeepsTheAgesWithAndWithoutASchedule() throws IOException {
        hourlyPoints(10);
        for (long intervalMs : List.of(HOUR_MS, 0L)) {
            restart(intervalMs);
            assertThat(lastAsOldAs(4)).isEqualTo(6);
        }
    }

    @Test
    void restartsWithAClockThatIsAheadExpireNothingEarly() throws IOException {
        hourlyPoints(5);
        clock.jumpWallMs(MONTH_MS);
        restart(HOUR_MS);
        assertThat(lastAsOldAs(3)).isEqualTo(2);

        hourlyPoints(2);
        restart(HOUR_MS);
        assertThat(lastAsOldAs(3)).isEqualTo(3);
    }

    @Test
    void aPointFromTheFutureAgesFromWhenItWasSeen() throws IOException {
        clock.jumpWallMs(MONTH_MS);
        hourlyPoints(1);
        clock.jumpWallMs(-MONTH_MS);
        clock.advanceMs(5);
        assertThat(ages.observe(newest)).isEqualTo(5);

        restart(HOUR_MS);
        assertThat(ages.isUndated(newest)).isTrue();
        clock.advanceMs(HOUR_MS);
        assertThat(ages.observe(newest)).isEqualTo(HOUR_MS);
        assertThat(lastAsOldAs(1)).isOne();
    }

    @Test
    void theAgeOfTheNewestPointIncludesADowntimeButNoJump() throws IOException {
        hourlyPoints(1);
        clock.advanceMs(9 * HOUR_MS);
        restart(HOUR_MS);
        clock.jumpWallMs(MONTH_MS);

        assertThat(ages.observe(newest)).isEqualTo(9 * HOUR_MS);
    }

    @Test
    void farMorePointsThanAreRememberedStillExpireOnTime() throws IOException {
        int count = 5 * PointAges.MAX_SIGHTINGS;
        hourlyPoints(count);

        assertThat(lastAsOldAs(count - 1_000)).isBetween(970L, 1_000L);
    }

    @Test
    void aClusterThatHadToLeaveKeepsItsPointsForItsOwnRetention() throws IOException {
        hourlyPoints(10);

        assertThat(unclaimed(HistoryFork.Cause.SECOND_WRITER, 8)).isEqualTo(2);
        assertThat(unclaimed(HistoryFork.Cause.SECOND_WRITER, -1)).isZero();
        assertThat(List.of(unclaimed(HistoryFork.Cause.SECOND_WRITER, 2),
                unclaimed(HistoryFork.Cause.COPIED_DISKS, 8)))
                .containsOnly(Long.MAX_VALUE);
    }

    @Test
    void itsLastPointAgesOnlyFromTheFork() throws IOException {
        hourlyPoints(10);
        List<HistoryFork> forks = List.of(new HistoryFork(1, "ffffffffffff", ModelledBackup.HISTORY, 5,
                HistoryFork.Cause.SECOND_WRITER, "", 0, 2 * HOUR_MS, clock.wallMs()));
        assertThat(ages.lastUnclaimed(forks, newest, catalog)).isEqualTo(5);

        hourlyPoints(2);
        assertThat(ages.lastUnclaimed(forks, newest, catalog)).isEqualTo(Long.MAX_VALUE);
    }

    private long unclaimed(HistoryFork.Cause cause, long retentionHours) throws IOException {
        return ages.lastUnclaimed(
                List.of(new HistoryFork(1, "ffffffffffff", ModelledBackup.HISTORY, 5, cause, "", 0,
                        retentionHours * HOUR_MS, 0)),
                newest, catalog);
    }
}
