package io.tidemark.cli.verify.check;

import static io.tidemark.cli.verify.check.MadeUpHistory.sent;
import static io.tidemark.cli.verify.history.OperationKind.SEND;
import static io.tidemark.cli.verify.history.OperationKind.TRANSACTION;
import static io.tidemark.cli.verify.history.OperationResult.OK;
import static io.tidemark.cli.verify.history.OperationResult.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.history.HistoryClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SendOrderTest {
    private final MadeUpHistory run = new MadeUpHistory();
    private final HistoryClient producer = run.producer();

    @AfterEach
    void close() {
        run.close();
    }

    /** Sends two records at the same time, so that only their numbers say which one is the earlier. */
    private void sendTogether(HistoryClient client, long firstOffset, long secondOffset) {
        long first = run.begin(client, SEND, sent(client, 0, 0, -1));
        long second = run.begin(client, SEND, sent(client, 1, 0, -1));
        run.end(first, OK, sent(client, 0, 0, firstOffset));
        run.end(second, OK, sent(client, 1, 0, secondOffset));
    }

    @Test
    void recordsInTheOrderOfTheirSendsAreFine() {
        sendTogether(producer, 0, 1);
        HistoryClient other = run.producer();
        run.ok(other, SEND, sent(other, 0, 0, 2));
        run.ok(producer, SEND, sent(producer, 2, 0, 3));
        run.ok(producer, SEND, sent(producer, 3, 1, 0));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void anIdempotentProducerKeepsTheOrder() {
        sendTogether(producer, 1, 0);

        assertThat(run.faults()).containsExactly(Rule.NONMONOTONIC_SEND);
    }

    @Test
    void retriesWithoutIdempotenceMayChangeTheOrder() {
        sendTogether(run.client(false, -1, false, ""), 1, 0);

        assertThat(run.faults()).isEmpty();
        assertThat(run.allowed()).containsExactly(Rule.NONMONOTONIC_SEND);
    }

    @Test
    void aRecordWithoutAResultMayBeWrittenLate() {
        run.run(producer, SEND, UNKNOWN, sent(producer, 0, 0, -1));
        run.ok(producer, SEND, sent(producer, 1, 0, 0));
        run.poll(run.reader(), MadeUpHistory.polled(sent(producer, 1, 0, 0), sent(producer, 0, 0, 1)));

        assertThat(run.faults()).isEmpty();
    }

    @Test
    void aTransactionKeepsTheOrderOfItsSends() {
        run.ok(producer, TRANSACTION, sent(producer, 0, 0, 1), sent(producer, 1, 0, 0));

        assertThat(run.faults()).containsExactly(Rule.INTERNAL_NONMONOTONIC_SEND);
    }

    @Test
    void othersMayWriteBetweenTheRecordsOfATransaction() {
        HistoryClient other = run.producer();
        long transaction = run.begin(producer, TRANSACTION);
        run.ok(other, SEND, sent(other, 0, 0, 1));
        run.end(transaction, OK, sent(producer, 0, 0, 0), sent(producer, 1, 0, 2), sent(producer, 2, 0, 3));

        assertThat(run.faults()).isEmpty();
        assertThat(run.allowed()).containsExactly(Rule.INTERNAL_SEND_SKIP);
    }

    @Test
    void aRecordBeforeOneThatWasConfirmedEarlierIsNoted() {
        HistoryClient other = run.producer();
        run.ok(producer, SEND, sent(producer, 0, 0, 1));
        run.ok(other, SEND, sent(other, 0, 0, 0));

        assertThat(run.faults()).isEmpty();
        assertThat(run.allowed()).containsExactly(Rule.WRITE_CYCLE_REALTIME);
    }
}
