package io.tidemark.broker.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.backup.job.LogLimit;
import io.tidemark.broker.backup.job.RestoreStep;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.status.RestoreArguments;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TimeCutTest {
    private final HandmadePoint point = new HandmadePoint();
    private final HandmadePoint.HandmadeLog first = point.addPartition();
    private final HandmadePoint.HandmadeLog second = point.addPartition();
    private Optional<SavedRanges> earlier = Optional.empty();
    private final RestoreArguments.Builder arguments = RestoreArguments.newBuilder();
    private boolean skipsDamage;
    private List<String> warnings = List.of();
    private List<LogLimit> limits = List.of();

    /** Returns the committed offsets of each partition after a restore up to a time. */
    private List<List<Long>> restoreUntil(long timeMs) throws IOException {
        TimeCut cut = new TimeCut(
                new LogScan(new IntactBlocks(point.blocks), HandmadePoint.window(), skipsDamage, point.job),
                timeMs);
        RestorePlan plan = cut.apply(RestorePlan.of(point.blocks, point.build(),
                arguments.build(), ClusterImage.EMPTY), earlier);
        warnings = cut.warnings(plan);
        limits = plan.limits();
        List<List<Long>> committed = new ArrayList<>();
        for (int number = 0; number < limits.size(); number++) {
            CheckedLog log = new CheckedLog(number);
            assertThat(point.load(log, limits, RestoreStep.OnDamage.STOP_PARTITION)).isTrue();
            committed.add(log.committed());
        }
        return committed;
    }

    @Test
    void aLogEndsBeforeItsFirstLaterRecordEvenWithinABatch() throws IOException {
        first.plain(10).seal().plain(20, 30, 31, 5).plain(6);
        second.plain(40);

        assertThat(restoreUntil(30)).containsExactly(List.of(0L, 1L, 2L), List.of());
        assertThat(limits).map(LogLimit::getEndOffset).containsExactly(3L, 0L);
        assertThatThrownBy(() -> restoreUntil(9)).hasMessageContaining("no record of orders");
    }

    @Test
    void theRecordsOfThePreviousPointStayWhateverTheirTimestamps() throws IOException {
        first.plain(9_999);
        earlier = Optional.of(new SavedRanges(point.blocks, point.build()));
        first.plain(10, 50);

        assertThat(restoreUntil(30).getFirst()).containsExactly(0L, 1L);
    }

    @Test
    void aTransactionWithAnEpochOfItsOwnIsAbortedIfAnyMarkerIsLater() throws IOException {
        first.send(7, 0, 10).commit(7, 1, 11).send(7, 1, 12).commit(7, 2, 13).plain(14);
        second.send(7, 0, 10).commit(7, 1, 12).send(7, 1, 12).commit(7, 2, 60_000);

        assertThat(restoreUntil(59_999)).containsExactly(List.of(0L, 4L), List.of(0L));
        assertThat(warnings).isEmpty();
        assertThat(restoreUntil(60_000)).containsExactly(List.of(0L, 2L, 4L), List.of(0L, 2L));
    }

    @Test
    void aRecordFromTheFutureAbortsTheTransactionsBehindItInOtherPartitions() throws IOException {
        first.send(7, 0, 10).commit(7, 1, 11).send(7, 1, 20).commit(7, 2, 21).send(7, 2, 30).commit(7, 3, 31);
        second.send(7, 0, 10).commit(7, 1, 12).plain(9_999).send(7, 1, 20).commit(7, 2, 22);

        assertThat(restoreUntil(100)).containsExactly(List.of(0L), List.of(0L));
    }

    @Test
    void anOlderProducerThatCommitsAfterTheTimeEndsAtThePreviousPointOrItsRestart() throws IOException {
        for (HandmadePoint.HandmadeLog each : List.of(first, second))
            each.send(7, 0, 1).commit(7, 0, 2).send(8, 0, 3).commit(8, 0, 4);
        earlier = Optional.of(new SavedRanges(point.blocks, point.build()));
        for (HandmadePoint.HandmadeLog each : List.of(first, second))
            each.send(7, 0, 10).commit(7, 0, 11).send(8, 0, 12).commit(8, 0, 13).send(8, 1, 14)
                    .commit(8, 1, 15)
                    .plain(16).send(7, 0, 20).commit(7, 0, 21).send(8, 1, 22).commit(8, 1, 23);

        assertThat(restoreUntil(19)).containsOnly(List.of(0L, 2L, 6L, 10L));
        assertThat(warnings).singleElement().asString().contains("2 producers", "00:00:00.011Z", "--point");
        assertThat(restoreUntil(23)).allMatch(each -> each.size() == 8);
        assertThat(warnings).isEmpty();
    }

    @Test
    void anOlderProducerOfOnePartitionIsCutAtTheTime() throws IOException {
        first.send(7, 0, 1).commit(7, 0, 10).send(7, 0, 11).commit(7, 0, 20);
        second.send(8, 0, 1).commit(8, 0, 10);

        assertThat(restoreUntil(19)).containsExactly(List.of(0L), List.of(0L));
        assertThat(warnings).isEmpty();
    }

    @Test
    void aLostObjectBeyondTheEndMayHaveHadAnyCommit() throws IOException {
        first.plain(1).send(7, 0, 1).commit(7, 1, 10);
        second.send(7, 0, 1).plain(50).seal().commit(7, 1, 51).seal().lose();
        skipsDamage = true;

        assertThat(restoreUntil(20)).containsExactly(List.of(0L), List.of());
        assertThat(warnings).singleElement().asString().contains("Lost records");
    }

    @Test
    void anErrorNamesTheSavedTopic() throws IOException {
        first.plain(10);
        arguments.setTopic("orders").setNewName("before");

        assertThatThrownBy(() -> restoreUntil(9)).hasMessageContaining("no record of orders");
        arguments.setTopic("odrers");
        assertThatThrownBy(() -> restoreUntil(9)).hasMessageContaining("did you mean orders?");
    }

    @Test
    void tooManyOpenTransactionsAreRefused() throws IOException {
        for (int i = 0; i < 2 * SplitTransactions.MAX_TRACKED; i++)
            first.send(i, 0, 1);

        assertThatThrownBy(() -> restoreUntil(5)).hasMessageContaining("restore fewer topics");
    }
}
