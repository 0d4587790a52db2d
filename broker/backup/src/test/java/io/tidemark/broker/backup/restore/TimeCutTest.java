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
    private List<String> warnings = List.of();
    private List<LogLimit> limits = List.of();

    /** Returns the committed offsets of each partition after a restore up to a time. */
    private List<List<Long>> restoreUntil(long timeMs) throws IOException {
        TimeCut cut = new TimeCut(
                new LogScan(new IntactBlocks(point.blocks), HandmadePoint.window(), false, point.job),
                timeMs);
        RestorePlan plan = cut.apply(RestorePlan.of(point.blocks, point.build(),
                RestoreArguments.getDefaultInstance(), ClusterImage.EMPTY), earlier);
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
        first.send(7, 0, 10).commit(7, 0, 11).send(7, 0, 20).commit(7, 0, 21).send(7, 0, 30).commit(7, 0, 31);
        second.send(7, 0, 10).commit(7, 0, 12).plain(9_999).send(7, 0, 20).commit(7, 0, 22);

        assertThat(restoreUntil(100)).containsExactly(List.of(0L), List.of(0L));
    }

    @Test
    void transactionsInOneEpochAreWholeAtEveryTime() throws IOException {
        for (int i = 0; i < 6; i++) {
            first.send(7, 0, 10 * i + 1).commit(7, 0, 10 * i + 10 + 2 * (i % 2));
            second.send(7, 0, 10 * i + 1).commit(7, 0, 10 * i + 11);
        }
        for (long timeMs = 1; timeMs < 70; timeMs++) {
            List<List<Long>> committed = restoreUntil(timeMs);
            assertThat(committed.getFirst()).as("at %d", timeMs).isEqualTo(committed.getLast())
                    .hasSizeBetween((int) (timeMs - 2) / 10, (int) timeMs / 10);
        }
    }

    @Test
    void anEarlierTransactionInOtherPartitionsIsNotSplit() throws IOException {
        first.send(7, 0, 1).commit(7, 0, 10);
        second.send(7, 0, 1).commit(7, 0, 11).send(7, 0, 1).commit(7, 0, 20).send(7, 0, 1).commit(7, 0, 30);
        point.addPartition().send(7, 0, 1).commit(7, 0, 31);

        assertThat(restoreUntil(30)).containsExactly(List.of(0L), List.of(0L, 2L), List.of());
        assertThat(warnings).singleElement().asString().contains("older transaction protocol");
    }

    @Test
    void tooManyOpenTransactionsAreRefused() throws IOException {
        for (int i = 0; i < 2 * SplitTransactions.MAX_TRACKED; i++)
            first.send(i, 0, 1);

        assertThatThrownBy(() -> restoreUntil(5)).hasMessageContaining("restore fewer topics");
    }
}
