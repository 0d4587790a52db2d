package io.tidemark.cli.verify.check;

import static io.tidemark.cli.verify.check.MadeUpHistory.polled;
import static io.tidemark.cli.verify.check.MadeUpHistory.position;
import static io.tidemark.cli.verify.check.MadeUpHistory.sent;
import static io.tidemark.cli.verify.history.OperationKind.ASSIGN;
import static io.tidemark.cli.verify.history.OperationKind.FINAL_READ;
import static io.tidemark.cli.verify.history.OperationKind.SEND;
import static io.tidemark.cli.verify.history.OperationKind.TRANSACTION;
import static io.tidemark.cli.verify.history.OperationResult.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.history.HistoryClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LostRecordsTest {
    private final MadeUpHistory run = new MadeUpHistory();
    private final HistoryClient producer = run.processor();
    private final HistoryClient reader = run.reader();

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void aConfirmedRecordThatAReaderWentPastIsLost() {
        run.sendAll(producer, 0, 3);
        run.poll(reader, polled(producer, 0, 0, 2));

        assertThat(run.faults()).containsExactly(Rule.LOST_WRITE);
        assertThat(run.check().findings().getFirst().examples().getFirst().proof())
                .extracting(Object::toString)
                .containsExactly("a.jsonl operation 2", "a.jsonl operation 4");
    }

    @Test
    void aReaderThatBeganLaterProvesNothing() {
        run.sendAll(producer, 0, 3);
        run.ok(reader, ASSIGN, position(0, 2));
        run.poll(reader, polled(producer, 0, 2));

        assertThat(run.check().findings()).isEmpty();
        assertThat(run.check().withoutFinalRead()).containsExactly("t-0");
    }

    @Test
    void aReaderMustSeeARecordAtItsFirstPosition() {
        run.sendAll(producer, 0, 3);
        run.ok(reader, ASSIGN, position(0, 1));
        run.poll(reader, polled(producer, 0, 2));

        assertThat(run.faults()).containsExactly(Rule.LOST_WRITE);
    }

    @Test
    void aRecordThatOnlyTheLeaderHadMayBeLost() {
        HistoryClient careless = run.client(false, 1, false, "");
        run.sendAll(careless, 0, 3);
        run.poll(reader, polled(careless, 0, 0, 2));

        assertThat(run.faults()).isEmpty();
        assertThat(run.allowed()).containsExactly(Rule.LOST_WRITE);
    }

    @Test
    void theFinalReadMustReachEachConfirmedRecord() {
        run.sendAll(producer, 0, 3);
        run.ok(reader, FINAL_READ, polled(producer, 0, 0, 1));

        assertThat(run.faults()).containsExactly(Rule.UNSEEN);
        assertThat(run.check().withoutFinalRead()).isEmpty();
    }

    @Test
    void theFinalReadMustReachEachRecordThatWasRead() {
        run.run(producer, SEND, UNKNOWN, sent(producer, 0, 0, -1));
        run.poll(reader, polled(producer, 0, 0));
        run.ok(reader, FINAL_READ,
                new io.tidemark.cli.verify.history.OperationStep.Polled("t", 0, java.util.List.of()));

        assertThat(run.faults()).containsExactly(Rule.UNSEEN);
    }

    @Test
    void theFinalReadNeedNotReachWhatIsNotConfirmedOrLater() {
        run.sendAll(producer, 0, 2);
        run.run(producer, SEND, UNKNOWN, sent(producer, 2, 0, -1));
        run.run(producer, TRANSACTION, UNKNOWN, sent(producer, 3, 0, -1));
        run.ok(reader, FINAL_READ, polled(producer, 0, 0, 1));
        run.ok(producer, SEND, sent(producer, 4, 0, 9));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void aTransactionOfWhichAPartWasReadHasCommittedAsAWhole() {
        run.run(producer, TRANSACTION, UNKNOWN, sent(producer, 0, 0, -1), sent(producer, 1, 1, -1));
        run.poll(reader, polled(sent(producer, 0, 0, 0)));
        run.ok(reader, FINAL_READ, polled(sent(producer, 0, 0, 0)));
        run.ok(reader, FINAL_READ,
                new io.tidemark.cli.verify.history.OperationStep.Polled("t", 1, java.util.List.of()));

        assertThat(run.faults()).containsExactly(Rule.TORN_TRANSACTION);
    }

    @Test
    void aTransactionIsTornIfReadersWentPastItsRest() {
        run.run(producer, TRANSACTION, UNKNOWN, sent(producer, 0, 0, 0), sent(producer, 1, 1, 1));
        run.ok(producer, SEND, sent(producer, 2, 1, 0));
        run.ok(producer, SEND, sent(producer, 3, 1, 2));
        run.poll(reader, polled(sent(producer, 0, 0, 0)));
        run.poll(reader, polled(sent(producer, 2, 1, 0), sent(producer, 3, 1, 2)));

        assertThat(run.faults()).containsExactly(Rule.TORN_TRANSACTION);
    }

    @Test
    void aTransactionWithoutAResultMayHaveCommittedOrNot() {
        run.run(producer, TRANSACTION, UNKNOWN, sent(producer, 0, 0, 0), sent(producer, 1, 1, 0));
        run.run(producer, TRANSACTION, UNKNOWN, sent(producer, 2, 0, 2), sent(producer, 3, 1, 2));
        run.ok(producer, SEND, sent(producer, 4, 0, 4));
        run.poll(run.uncommittedReader(), polled(sent(producer, 2, 0, 2), sent(producer, 4, 0, 4)));
        run.ok(reader, FINAL_READ, polled(sent(producer, 0, 0, 0), sent(producer, 4, 0, 4)));
        run.ok(reader, FINAL_READ, polled(sent(producer, 1, 1, 0)));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void segmentsThatLeftTheDiskAndAreMissingInTheObjectStoreAreLost() {
        HistoryClient writer = run.producer();
        run.sendAll(writer, 0, 4);
        run.ok(run.reader(), FINAL_READ, polled(writer, 0, 2, 3));

        assertThat(run.faults()).containsExactly(Rule.LOST_WRITE);
    }
}
