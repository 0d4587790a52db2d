package io.tidemark.broker.backup.point;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointExpiry;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.PointTerms;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.RetentionChanges;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.sim.SimulatedClock;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PromisedRetentionTest {
    private static final long HOUR_MS = 3_600_000;
    private static final PointTerms ORIGINAL = terms(8, "original");
    private static final PointTerms COPY = terms(0, "copy");

    private final SimulatedClock clock = new SimulatedClock();
    private final MemoryObjects store = new MemoryObjects();
    private final PointCatalog catalog = new PointCatalog(store);
    private final RetentionChanges changes = new RetentionChanges(store, ModelledBackup.HISTORY);
    private final PointAges ages = new PointAges(clock, HOUR_MS);
    private PointIdentity newest = PointIdentity.getDefaultInstance();

    private static PointTerms terms(long hours, String... mounts) {
        return PointTerms.newBuilder().setRetentionMs(hours < 0 ? -1 : hours * HOUR_MS)
                .addAllMounts(List.of(mounts)).build();
    }

    private void hourlyPoints(int count, PointTerms... terms) throws IOException {
        for (int i = 0; i < count; i++) {
            clock.advanceMs(HOUR_MS);
            RestorePoint point = RestorePoint.newBuilder().setHistory(ModelledBackup.HISTORY)
                    .setNumber(newest.getNumber() + 1).setTimeMs(clock.wallMs()).build();
            assertThat(catalog.publish(point, terms)).isTrue();
            newest = PointSuccession.identityOf(point);
            ages.observe(newest);
        }
    }

    private PromisedRetention.ExpiryLimit limitFor(PointTerms own) throws IOException {
        return new PromisedRetention(catalog, ages, newest, own)
                .limit(ages.lastAsOldAs(own.getRetentionMs(), newest, catalog));
    }

    /** Returns the number of the oldest point that stays. */
    private long expire(PointTerms own) throws IOException {
        return new PointExpiry(store).run(PointName.of(newest), limitFor(own).base()).oldestKept();
    }

    @Test
    void aCopyExpiresTheOriginalsPointsNoSoonerThanTheOriginalWould() throws IOException {
        hourlyPoints(10, ORIGINAL);
        for (long oldest = 3; oldest <= 10; oldest++) {
            hourlyPoints(1, COPY);
            assertThat(expire(COPY)).isEqualTo(oldest);
        }
        assertThat(limitFor(COPY).notice()).contains("-10 on", "=28800000", "tidemark backup expire");

        hourlyPoints(1, COPY);
        assertThat(limitFor(COPY)).isEqualTo(new PromisedRetention.ExpiryLimit(newest.getNumber(), ""));
    }

    @Test
    void pointsWithoutExpiryStayEvenIfTheListingLacksThem() throws IOException {
        hourlyPoints(2, terms(-1));
        hourlyPoints(20, terms(0));
        store.isListed = name -> !name.matches(".*0[12]");

        assertThat(limitFor(terms(0)).base()).isOne();
        assertThat(limitFor(terms(0)).notice()).contains("backup.retention.ms=-1");
    }

    @Test
    void aBrokerOnTheSameMountsShortensTheTimeByItself() throws IOException {
        hourlyPoints(5, ORIGINAL);

        assertThat(expire(terms(1, "another broker", "original"))).isEqualTo(4);
    }

    @Test
    void anOperatorShortensTheTimeOfThePointsSoFarAndNoFurther() throws IOException {
        hourlyPoints(5, ORIGINAL);
        changes.publish(5, 2 * HOUR_MS);
        assertThat(expire(COPY)).isEqualTo(3);

        hourlyPoints(6, ORIGINAL);
        assertThat(expire(COPY)).isEqualTo(6);
        assertThat(changes.read()).isEmpty();
    }

    @Test
    void aPointOfAnEarlierReleaseGetsTheTermsOfTheFirstThatHasAny() throws IOException {
        hourlyPoints(3);
        assertThat(limitFor(COPY).base()).isEqualTo(3);

        hourlyPoints(1, ORIGINAL);
        hourlyPoints(1, COPY);
        assertThat(expire(COPY)).isOne();
    }

    @Test
    void farMorePointsAndChangesThanOneRunReadsExpireInSeveral() throws IOException {
        hourlyPoints(2 * PromisedRetention.MAX_READS + 5, COPY);
        for (int i = 1; i < 1_000; i++)
            changes.publish(i, 0);

        assertThat(changes.read()).hasSizeLessThan(100);
        assertThat(List.of(expire(COPY), expire(COPY), expire(COPY))).containsExactly(
                PromisedRetention.MAX_READS + 1L, 2L * PromisedRetention.MAX_READS + 1, newest.getNumber());
    }
}
