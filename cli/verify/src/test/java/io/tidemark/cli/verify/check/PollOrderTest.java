package io.tidemark.cli.verify.check;

import static io.tidemark.cli.verify.check.MadeUpHistory.polled;
import static io.tidemark.cli.verify.check.MadeUpHistory.position;
import static io.tidemark.cli.verify.check.MadeUpHistory.sent;
import static io.tidemark.cli.verify.history.OperationKind.ASSIGN;
import static io.tidemark.cli.verify.history.OperationKind.FINAL_READ;
import static io.tidemark.cli.verify.history.OperationKind.GAINED;
import static io.tidemark.cli.verify.history.OperationKind.LOST;
import static io.tidemark.cli.verify.history.OperationKind.SEND;
import static io.tidemark.cli.verify.history.OperationKind.TRANSACTION;
import static io.tidemark.cli.verify.history.OperationResult.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.history.HistoryClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PollOrderTest {
    private static final int RECORDS = 6;

    private final MadeUpHistory run = new MadeUpHistory();
    private final HistoryClient producer = run.processor();
    private final HistoryClient reader = run.reader();

    /** Another reader sees all records, so that none of them is lost. */
    @BeforeEach
    void sendAndReadAll() {
        run.sendAll(producer, 0, RECORDS);
        run.poll(run.reader(), polled(producer, 0, 0, 1, 2, 3, 4, 5));
    }

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void aReaderThatJumpsOverARecordBetweenTwoPollsIsAFault() {
        run.poll(reader, polled(producer, 0, 0, 1));
        run.poll(reader, polled(producer, 0, 3, 4));

        assertThat(run.faults()).containsExactly(Rule.POLL_SKIP);
        assertThat(run.check().findings().getFirst().examples().getFirst().sentence()).isEqualTo(
                "client-1 has not read record 2 of client-0 at offset 2, but record 3 of client-0 at offset 3 after it.");
    }

    @Test
    void aReaderThatGoesBackBetweenTwoPollsIsAFault() {
        run.poll(reader, polled(producer, 0, 0, 1, 2));
        run.poll(reader, polled(producer, 0, 2, 3));

        assertThat(run.faults()).containsExactly(Rule.NONMONOTONIC_POLL);
    }

    @Test
    void aReaderMayChooseAnotherPosition() {
        run.poll(reader, polled(producer, 0, 0, 1));
        run.ok(reader, ASSIGN, position(0, 4));
        run.poll(reader, polled(producer, 0, 4));
        run.ok(reader, ASSIGN, position(0, 0));
        run.poll(reader, polled(producer, 0, 0));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void withinAPollNothingMayBeMissing() {
        run.poll(reader, polled(producer, 0, 0, 2));

        assertThat(run.faults()).containsExactly(Rule.INTERNAL_POLL_SKIP);
    }

    @Test
    void withinAPollNothingMayGoBack() {
        run.poll(run.member(), polled(producer, 0, 0, 1, 1));

        assertThat(run.faults()).containsExactly(Rule.INTERNAL_NONMONOTONIC_POLL);
    }

    @Test
    void aFinalReadBeginsWithTheFirstRecord() {
        run.poll(reader, polled(producer, 0, 0, 1, 2));
        run.ok(reader, FINAL_READ, polled(producer, 0, 1, 2, 3, 4, 5));

        assertThat(run.faults()).containsExactly(Rule.INTERNAL_POLL_SKIP);
    }

    @Test
    void aRebalanceMovesAMember() {
        HistoryClient member = run.member();
        run.ok(member, GAINED, position(0, 0));
        run.poll(member, polled(producer, 0, 0, 1));
        run.ok(member, LOST, position(0, -1));
        run.ok(member, GAINED, position(0, 3));
        run.poll(member, polled(producer, 0, 3));
        run.ok(member, GAINED, position(0, 2));
        run.poll(member, polled(producer, 0, 2));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void aMemberThatJumpsWithoutARebalanceIsNoted() {
        HistoryClient member = run.member();
        run.poll(member, polled(producer, 0, 0, 1));
        run.poll(member, polled(producer, 0, 4));
        run.poll(member, polled(producer, 0, 2));

        assertThat(run.faults()).isEmpty();
        assertThat(run.allowed()).containsExactly(Rule.POLL_SKIP, Rule.NONMONOTONIC_POLL);
    }

    @Test
    void afterAFailedTransactionItsRecordsAreReadAgain() {
        HistoryClient processor = run.processor();
        run.run(processor, TRANSACTION, FAILED, polled(producer, 0, 0, 1));
        run.ok(processor, TRANSACTION, polled(producer, 0, 0, 1));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void markersAndAbortedRecordsAreNoGaps() {
        run.run(producer, TRANSACTION, FAILED, sent(producer, 10, 0, 6), sent(producer, 11, 0, 7));
        run.ok(producer, SEND, sent(producer, 12, 0, 9));
        run.poll(run.uncommittedReader(), polled(sent(producer, 10, 0, 6), sent(producer, 11, 0, 7),
                sent(producer, 12, 0, 9)));
        run.poll(reader, polled(producer, 0, 4, 5));
        run.poll(reader, polled(sent(producer, 12, 0, 9)));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void whoReadsWhatIsNotCommittedMustSeeAbortedRecords() {
        run.run(producer, TRANSACTION, FAILED, sent(producer, 10, 0, 6));
        run.ok(producer, SEND, sent(producer, 12, 0, 9));
        run.poll(run.uncommittedReader(), polled(sent(producer, 10, 0, 6), sent(producer, 12, 0, 9)));
        HistoryClient other = run.uncommittedReader();
        run.poll(other, polled(producer, 0, 5));
        run.poll(other, polled(sent(producer, 12, 0, 9)));

        assertThat(run.faults()).containsExactly(Rule.POLL_SKIP);
    }
}
