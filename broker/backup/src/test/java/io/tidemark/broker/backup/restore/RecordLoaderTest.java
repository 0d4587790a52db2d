package io.tidemark.broker.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.backup.job.RestoreStep.OnDamage;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.status.RestoreArguments;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordLoaderTest {
    private final HandmadePoint point = new HandmadePoint();
    private final HandmadePoint.HandmadeLog saved = point.addPartition();
    private final CheckedLog log = new CheckedLog(0);

    private List<String> skipDamage() throws IOException {
        assertThat(point.load(log, List.of(), OnDamage.SKIP)).isTrue();
        return point.gaps.toResult().getGapsList().stream().map(LogGaps::describe).toList();
    }

    @Test
    void aLostFirstMiddleAndLastExtentAreNamedAndTheRestKeepsItsOffsets() throws IOException {
        saved.plain(1, 1).seal().lose().plain(1).seal().plain(1).seal().lose().plain(1, 1).seal().lose()
                .plain(1)
                .seal().plain(1, 1).seal().lose();

        assertThat(skipDamage()).satisfiesExactly(
                first -> assertThat(first).startsWith("orders-0 lacks the offsets 0 to 1.")
                        .contains("is missing"),
                middle -> assertThat(middle).contains("offsets 3 to 5.", "first of 2 unreadable objects"),
                last -> assertThat(last).contains("offsets 7 to 8."));
        assertThat(log.committed()).containsExactly(2L, 6L);
        assertThat(log.nextOffset()).isEqualTo(9);
    }

    @Test
    void aLostPageIsOneGap() throws IOException {
        saved.plain(1).seal().plain(1).seal().page().lose().plain(1);

        assertThat(skipDamage()).singleElement().asString().contains("offsets 0 to 1.");
        assertThat(log.committed()).containsExactly(2L);
    }

    @Test
    void recordsWhoseAbortMarkerIsLostStayAborted() throws IOException {
        saved.send(7, 0, 1).seal().abort(7).plain(1).seal().lose().send(7, 0, 1).commit(7, 0, 1);

        assertThat(skipDamage()).singleElement().asString()
                .contains("aborted (1, with records from offset 0 on)");
        assertThat(log.committed()).containsExactly(3L);
    }

    @Test
    void aGapGrowsIfItHasFewerOffsetsThanOpenTransactions() throws IOException {
        saved.send(7, 0, 1).send(8, 0, 1).send(9, 0, 1).seal().abort(9).seal().lose().plain(1).plain(1, 1)
                .send(9, 0, 1).commit(9, 0, 1);

        assertThat(skipDamage()).singleElement().asString().contains("offsets 3 to 6.");
        assertThat(log.committed()).containsExactly(7L);
    }

    @Test
    void abortMarkersDoNotMoveTheEndOfTheLog() throws IOException {
        saved.send(7, 0, 1).send(8, 0, 1).seal().abort(8).seal().lose();

        assertThat(skipDamage()).hasSize(1);
        assertThat(log.nextOffset()).isEqualTo(3);
    }

    @Test
    void withoutTheOptionALogStopsAtTheDamageAndALaterRunSkipsIt() throws IOException {
        saved.plain(1).seal().plain(1).seal().lose().plain(1);

        assertThat(point.load(log, List.of(), OnDamage.STOP_PARTITION)).isFalse();
        assertThat(log.nextOffset()).isOne();
        assertThatThrownBy(() -> point.load(log, List.of(), OnDamage.FAIL))
                .hasMessageContaining("is missing");
        skipDamage();
        assertThat(log.committed()).containsExactly(0L, 2L);
    }

    @Test
    void aRepeatedRunNamesTheGapsOfTheEarlierOne() throws IOException {
        saved.plain(1).seal().lose().plain(1).seal().plain(1).seal().lose();

        List<String> named = skipDamage();
        assertThat(skipDamage()).hasSize(2).isEqualTo(named);
    }

    @Test
    void theNumberOfNamedGapsIsBounded() throws IOException {
        for (int i = 0; i < 3 * LogGaps.MAX_NAMED; i++)
            saved.plain(1).seal().lose().plain(1).seal();

        assertThat(skipDamage()).hasSize(LogGaps.MAX_NAMED);
        assertThat(log.committed()).hasSize(3 * LogGaps.MAX_NAMED);
    }

    @Test
    void aLostListCostsOnlyItsPartitions() throws IOException {
        saved.plain(1);
        point.addPartition().plain(1);
        RestorePoint built = point.build();
        point.remove(built.getLogs(1));
        RestoreOutcome outcome = new RestoreOutcome();

        assertThatThrownBy(
                () -> RestorePlan.of(point.blocks, built, RestoreArguments.getDefaultInstance(),
                        ClusterImage.EMPTY))
                .hasMessageContainingAll("orders-1", "is missing", "--skip-damaged");
        RestorePlan plan = outcome.withoutLostTopics(RestorePlan.of(point.blocks, built,
                RestoreArguments.newBuilder().setSkipDamaged(true).build(), ClusterImage.EMPTY));
        assertThat(plan.limits()).singleElement().matches(each -> each.getLost() && each.getPartition() == 1);
        assertThat(outcome.toResponse(plan).getDefectsList()).singleElement().asString()
                .startsWith("orders-1 lacks all offsets.");
    }
}
