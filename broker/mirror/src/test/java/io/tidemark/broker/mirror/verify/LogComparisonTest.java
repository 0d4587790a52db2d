package io.tidemark.broker.mirror.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.mirror.verify.LogComparison.Cleanup;
import io.tidemark.common.mirror.CopyVerification;
import io.tidemark.common.mirror.CopyVerification.Result;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LogComparisonTest {
    private final ComparedLogModel source = new ComparedLogModel();
    private final ComparedLogModel copy = new ComparedLogModel();

    private CopyVerification compare(Cleanup cleanup) throws IOException {
        return new LogComparison(copy, source, cleanup, 100).run();
    }

    /** Lets the source compact everything before the copy gets the rest. */
    private void copyLate() {
        source.compact(source.end);
        copy.follow(source);
    }

    @Test
    void aMissedTombstoneIsADifferenceUntilItsKeyIsWrittenAgain() throws IOException {
        source.put("k", "v");
        copy.follow(source);
        source.put("k", null);
        copyLate();
        assertThat(compare(Cleanup.COMPACT).getProblem()).contains("1 key",
                "only the copy has the one at offset 0");

        source.put("k", "again");
        copy.follow(source);
        assertThat(compare(Cleanup.COMPACT).getResult()).isEqualTo(Result.EQUAL);
    }

    @Test
    void aMissedAbortMarkerLeavesATransactionOpenAndThenCommitsItsRecords() throws IOException {
        source.put(7, "aborted", "v");
        copy.follow(source);
        source.mark(7, ControlRecordType.ABORT);
        copyLate();
        assertThat(compare(Cleanup.COMPACT).getProblem()).contains("offset 0 has ended at the source");

        source.put(7, "committed", "v");
        source.mark(7, ControlRecordType.COMMIT);
        copy.follow(source);
        assertThat(compare(Cleanup.COMPACT).getProblem()).contains("only the copy has the one at offset 0");
    }

    @Test
    void anOpenTransactionWhoseFirstRecordTheSourceHasDeletedIsNoDifference() throws IOException {
        source.put(7, "first", "v");
        source.put(7, "second", "v");
        copy.follow(source);
        source.records.remove(source.start++);

        assertThat(compare(Cleanup.COMPACT_AND_DELETE).getResult()).isEqualTo(Result.EQUAL);
    }

    @Test
    void aTombstoneOnOneSideIsADifferenceOnlyIfTheOtherHasAValue() throws IOException {
        source.put("k", "v");
        source.put("k", null);
        copy.follow(source);
        source.records.remove(1L);
        assertThat(compare(Cleanup.COMPACT).getProblem()).contains("only the source has the one at offset 0");

        source.records.remove(0L);
        assertThat(compare(Cleanup.COMPACT).getResult()).isEqualTo(Result.EQUAL);
    }

    @Test
    void withoutCompactionEveryRecordCounts() throws IOException {
        source.put("k", "old");
        source.put("k", "new");
        copy.follow(source);
        assertThat(compare(Cleanup.DELETE).getResult()).isEqualTo(Result.EQUAL);
        copy.records.remove(0L);
        assertThat(compare(Cleanup.DELETE).getProblem())
                .isEqualTo("Only the source has the record at offset 0.");
        copy.records.put(0L,
                new ComparedLogModel.ModelRecord(ComparedLogModel.NO_PRODUCER, "k", "odd", null));
        assertThat(compare(Cleanup.DELETE).getProblem()).contains("another record at offset 0");
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETE", "COMPACT_AND_DELETE"})
    void retentionDuringTheComparisonIsNoDifference(Cleanup cleanup) throws IOException {
        for (int i = 0; i < 20; i++)
            source.put("k" + i, "v");
        copy.follow(source);
        source.beforeRead = () -> source.start = source.reads > 1 ? 12 : 0;
        assertThat(compare(cleanup).getResult()).isEqualTo(Result.EQUAL);
    }

    @Test
    void aCopyThatLagsOrALeaderWithoutRecordsGivesNoResult() throws IOException {
        source.put("k", "v");
        assertThatThrownBy(() -> compare(Cleanup.COMPACT)).hasMessageContaining("has not reached offset 1");
        copy.follow(source);
        source.emptyReads = HashedRecords.MAX_EMPTY_READS;
        assertThatThrownBy(() -> compare(Cleanup.COMPACT)).hasMessageContaining("no records at offset 0");
        source.emptyReads = HashedRecords.MAX_EMPTY_READS - 1;
        assertThat(compare(Cleanup.COMPACT).getResult()).isEqualTo(Result.EQUAL);
    }

    @Test
    void moreSuspectsThanFitTakeFurtherPassesAndNoKeyIsLeftOut() throws IOException {
        for (int i = 0; i < 40; i++)
            source.put("k" + i % 20, "v");
        copy.follow(source);
        source.compact(0);
        assertThat(new LogComparison(copy, source, Cleanup.COMPACT, 20).run().getResult())
                .isEqualTo(Result.EQUAL);
        int readsOfOnePass = copy.reads;
        assertThat(new LogComparison(copy, source, Cleanup.COMPACT, 19).run().getResult())
                .isEqualTo(Result.EQUAL);
        assertThat(copy.reads - readsOfOnePass).isGreaterThan(readsOfOnePass);
        for (long offset = 20; offset < 40; offset++) {
            ComparedLogModel.ModelRecord removed = Objects.requireNonNull(source.records.remove(offset));
            assertThat(new LogComparison(copy, source, Cleanup.COMPACT, 3).run().getProblem())
                    .contains("offset " + offset);
            source.records.put(offset, removed);
        }
    }

    /** A difference that is reported existed at the start, and one that still exists at the end is reported. */
    @Test
    void theResultIsRightWhileClientsWriteAndBothSidesCompact() {
        Set<Result> results = EnumSet.noneOf(Result.class);
        Seeds.forEach(400,
                seed -> results.add(new LogComparisonTest().compareUnderLoad(new SeededRandomness(seed))));
        assertThat(results).containsExactly(Result.EQUAL, Result.DIFFERENT);
    }

    private Result compareUnderLoad(SeededRandomness random) throws IOException {
        for (int i = 0; i < 80; i++) {
            act(random);
            if (random.oneIn(8))
                copy.follow(source);
        }
        copy.follow(source);
        boolean wasEqual = isEqual();
        source.beforeRead = () -> {
            act(random);
            copy.follow(source);
        };
        copy.beforeRead = source.beforeRead;
        Result result = new LogComparison(copy, source, Cleanup.COMPACT, 2 + random.nextInt(20)).run()
                .getResult();
        assertThat(result == Result.EQUAL ? wasEqual || isEqualOrPending() : !wasEqual)
                .as("the result is " + result).isTrue();
        return result;
    }

    private boolean isEqual() {
        return copy.lastStableOffset() == source.lastStableOffset() && copy.table().equals(source.table());
    }

    /** A record that replaces a differing value may be stable on one side only. */
    private boolean isEqualOrPending() {
        for (long producer = 1; producer <= 2; producer++)
            source.mark(producer, ControlRecordType.COMMIT);
        copy.follow(source);
        return isEqual();
    }

    private void act(SeededRandomness random) {
        long producer = 1L + random.nextInt(2);
        String key = "k" + random.nextInt(25);
        switch (random.nextInt(12)) {
            case 0 -> source.compact(source.end - random.nextInt(10));
            case 1 -> copy.compact(copy.end - random.nextInt(10));
            case 2, 3, 4 ->
                source.mark(producer, random.oneIn(2) ? ControlRecordType.ABORT : ControlRecordType.COMMIT);
            case 5, 6 -> source.put(producer, key, "v");
            case 7, 8 -> source.put(key, null);
            default -> source.put(key, "v");
        }
    }
}
