package io.tidemark.cli.verify.check;

import static io.tidemark.cli.verify.check.MadeUpHistory.polled;
import static io.tidemark.cli.verify.check.MadeUpHistory.sent;
import static io.tidemark.cli.verify.history.OperationKind.POLL;
import static io.tidemark.cli.verify.history.OperationKind.SEND;
import static io.tidemark.cli.verify.history.OperationKind.TRANSACTION;
import static io.tidemark.cli.verify.history.OperationResult.OK;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.OperationStep;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TransactionCyclesTest {
    private final MadeUpHistory run = new MadeUpHistory();
    private final HistoryClient one = run.processor();
    private final HistoryClient two = run.processor();

    @AfterEach
    void close() {
        run.close();
    }

    /** Runs a transaction of each client, at the same time. */
    private void runTogether(OperationStep[] ofOne, OperationStep[] ofTwo) {
        long first = run.begin(one, TRANSACTION);
        long second = run.begin(two, TRANSACTION);
        run.end(first, OK, ofOne);
        run.end(second, OK, ofTwo);
    }

    private static OperationStep[] steps(OperationStep... steps) {
        return steps;
    }

    @Test
    void transactionsThatWriteInTheSameOrderEverywhereAreFine() {
        runTogether(steps(sent(one, 0, 0, 0), sent(one, 1, 1, 0)),
                steps(sent(two, 0, 0, 2), sent(two, 1, 1, 2)));
        run.ok(run.processor(), TRANSACTION, polled(sent(one, 0, 0, 0), sent(two, 0, 0, 2)));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void transactionsMayWriteInACircle() {
        runTogether(steps(sent(one, 0, 0, 0), sent(one, 1, 1, 1)),
                steps(sent(two, 0, 0, 1), sent(two, 1, 1, 0)));

        assertThat(run.faults()).isEmpty();
        assertThat(run.allowed()).containsExactly(Rule.WRITE_CYCLE);
        assertThat(run.check().findings().getFirst().examples().getFirst().proof()).hasSize(2);
    }

    @Test
    void transactionsThatReadFromEachOtherAreAFault() {
        runTogether(steps(sent(one, 0, 0, 0), polled(sent(two, 0, 1, 0))),
                steps(sent(two, 0, 1, 0), polled(sent(one, 0, 0, 0))));

        assertThat(run.faults()).containsExactly(Rule.READ_CYCLE);
        assertThat(run.allowed()).isEmpty();
    }

    /** The first one has written before the second, which the first one has read. */
    @Test
    void aCircleThatTheOrderOfWritesClosesIsAllowed() {
        runTogether(steps(sent(one, 0, 0, 0), polled(sent(two, 1, 1, 0))),
                steps(sent(two, 0, 0, 2), sent(two, 1, 1, 0)));

        assertThat(run.faults()).isEmpty();
        assertThat(run.allowed()).containsExactly(Rule.READ_CYCLE);
    }

    @Test
    void longChainsOfTransactionsNeedNoStack() {
        int length = 20_000;
        long last = run.begin(one, TRANSACTION);
        run.ok(two, TRANSACTION, sent(two, 0, 0, 0));
        for (int i = 1; i < length; i++)
            run.ok(two, TRANSACTION, sent(two, i, 0, 2L * i), polled(sent(two, i - 1, 0, 2L * i - 2)));
        run.end(last, OK, polled(sent(two, length - 1, 0, 2L * length - 2)), sent(one, 0, 1, 0));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void aReadThatDependsOnWhatIsSentLaterIsAFault() {
        HistoryClient reader = run.reader();
        HistoryClient producer = run.producer();
        long open = run.begin(one, TRANSACTION, sent(one, 0, 0, -1));
        run.ok(reader, POLL, polled(sent(one, 0, 0, 0)));
        run.ok(producer, SEND, sent(producer, 0, 1, 0));
        run.end(open, OK, sent(one, 0, 0, 0), polled(sent(producer, 0, 1, 0)));

        assertThat(run.faults()).containsExactly(Rule.READ_CYCLE_REALTIME);
    }

    @Test
    void aReadMayEndBeforeTheTransactionKnowsThatItHasCommitted() {
        HistoryClient reader = run.reader();
        HistoryClient producer = run.producer();
        run.ok(producer, SEND, sent(producer, 0, 1, 0));
        long open = run.begin(one, TRANSACTION, sent(one, 0, 0, -1));
        run.ok(reader, POLL, polled(sent(one, 0, 0, 0)));
        run.end(open, OK, sent(one, 0, 0, 0), polled(sent(producer, 0, 1, 0)));

        assertThat(run.check().findings()).isEmpty();
    }
}
