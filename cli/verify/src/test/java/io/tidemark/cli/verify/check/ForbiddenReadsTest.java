package io.tidemark.cli.verify.check;

import static io.tidemark.cli.verify.check.MadeUpHistory.polled;
import static io.tidemark.cli.verify.check.MadeUpHistory.sent;
import static io.tidemark.cli.verify.history.OperationKind.SEND;
import static io.tidemark.cli.verify.history.OperationKind.TRANSACTION;
import static io.tidemark.cli.verify.history.OperationResult.FAILED;
import static io.tidemark.cli.verify.history.OperationResult.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.OperationStep.Polled;
import io.tidemark.cli.verify.history.OperationStep.ReadRecordValue;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ForbiddenReadsTest {
    private final MadeUpHistory run = new MadeUpHistory();
    private final HistoryClient producer = run.processor();
    private final HistoryClient reader = run.reader();

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void committedReadersNeverSeeAnAbortedTransaction() {
        run.run(producer, TRANSACTION, FAILED, sent(producer, 0, 0, 0));
        run.poll(reader, polled(producer, 0, 0));

        assertThat(run.faults()).containsExactly(Rule.ABORTED_READ);
    }

    @Test
    void otherReadersMaySeeIt() {
        run.run(producer, TRANSACTION, FAILED, sent(producer, 0, 0, 0));
        run.poll(run.uncommittedReader(), polled(producer, 0, 0));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void nobodySeesARecordThatWasNotSent() {
        run.run(producer, SEND, FAILED, sent(producer, 0, 0, -1));
        run.poll(run.uncommittedReader(), polled(producer, 0, 0));

        assertThat(run.faults()).containsExactly(Rule.ABORTED_READ);
    }

    @Test
    void whatIsUnknownMayBeRead() {
        run.run(producer, SEND, UNKNOWN, sent(producer, 0, 0, -1));
        run.run(producer, TRANSACTION, UNKNOWN, sent(producer, 1, 0, -1));
        long running = run.begin(producer, SEND, sent(producer, 2, 0, -1));
        run.poll(reader, polled(producer, 0, 0, 1, 2));

        assertThat(running).isPositive();
        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void aTransactionDoesNotReadWhatItHasSent() {
        run.ok(producer, TRANSACTION, sent(producer, 0, 0, 0), polled(producer, 0, 0));

        assertThat(run.faults()).containsExactly(Rule.PRECOMMITTED_READ);
    }

    @Test
    void aTransactionThatReadsWhatIsNotCommittedMayDoSo() {
        HistoryClient dirty = run.client(true, -1, false, "g");
        run.ok(dirty, TRANSACTION, sent(dirty, 0, 0, 0), polled(dirty, 0, 0));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void aDamagedRecordIsAFault() {
        run.ok(producer, SEND, sent(producer, 0, 0, 0));
        run.poll(reader, new Polled(MadeUpHistory.TOPIC, 0, List.of(new ReadRecordValue(1, -1))));
        run.poll(reader, new Polled(MadeUpHistory.TOPIC, 0, List.of(new ReadRecordValue(2, -1))));

        assertThat(run.faults()).containsExactly(Rule.FOREIGN_RECORD);
        assertThat(run.check().findings().getFirst().faults()).isEqualTo(2);
    }

    @Test
    void aRecordInAnotherPartitionIsAFault() {
        run.ok(producer, SEND, sent(producer, 0, 0, 0));
        run.poll(reader, polled(producer, 0, 0));
        run.poll(reader, polled(producer, 1, 0));

        assertThat(run.faults()).containsExactly(Rule.FOREIGN_RECORD);
    }
}
