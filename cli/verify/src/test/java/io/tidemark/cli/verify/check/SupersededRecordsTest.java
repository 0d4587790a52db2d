package io.tidemark.cli.verify.check;

import static io.tidemark.cli.verify.check.MadeUpHistory.TOPIC;
import static io.tidemark.cli.verify.check.MadeUpHistory.polled;
import static io.tidemark.cli.verify.check.MadeUpHistory.sent;
import static io.tidemark.cli.verify.check.MadeUpHistory.topic;
import static io.tidemark.cli.verify.history.OperationKind.FINAL_READ;
import static io.tidemark.cli.verify.history.OperationKind.SEND;
import static io.tidemark.cli.verify.history.OperationKind.USE_KEYS;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep.Sent;
import io.tidemark.cli.verify.history.RecordKeys;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SupersededRecordsTest {
    private final MadeUpHistory run = new MadeUpHistory();
    private final HistoryClient producer = run.producer();
    private final Sent older = sent(producer, 0, 0, 0);
    private final Sent onlyOfItsKey = sent(producer, 1, 0, 1);
    private final Sent newer = sent(producer, RecordKeys.COUNT, 0, 2);
    private final Sent last = sent(producer, RecordKeys.COUNT + 2, 0, 3);

    @AfterEach
    void close() {
        run.close();
    }

    @BeforeEach
    void send() {
        for (Sent each : List.of(older, onlyOfItsKey, newer, last))
            run.ok(producer, SEND, each);
    }

    @Test
    void onlyACompactedTopicMayLoseARecordThatHasASuccessor() {
        run.ok(run.reader(), FINAL_READ, polled(onlyOfItsKey, newer, last));
        assertThat(run.faults()).containsExactly(Rule.LOST_WRITE);

        run.ok(producer, USE_KEYS, topic(TOPIC));
        run.poll(run.reader(), polled(older));
        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void anAbortedRecordDoesNotReplaceACommittedOne() {
        Sent aborted = sent(producer, RecordKeys.COUNT + 1, 0, 4);
        run.ok(producer, USE_KEYS, topic(TOPIC));
        run.run(producer, OperationKind.TRANSACTION, OperationResult.FAILED, aborted);
        run.poll(run.uncommittedReader(), polled(aborted));
        run.ok(run.reader(), FINAL_READ, polled(newer, last));
        assertThat(run.faults()).containsExactly(Rule.LOST_WRITE);
    }

    @Test
    void theOnlyRecordOfAKeyMustStay() {
        run.ok(producer, USE_KEYS, topic(TOPIC));
        run.ok(run.reader(), FINAL_READ, polled(newer, last));

        assertThat(run.faults()).containsExactly(Rule.LOST_WRITE);
    }

    @Test
    void anOlderRecordDoesNotStandInForTheNewestOfItsKey() {
        run.ok(producer, USE_KEYS, topic(TOPIC));
        run.ok(run.reader(), FINAL_READ, polled(older, onlyOfItsKey, last));

        assertThat(run.faults()).containsExactly(Rule.LOST_WRITE);
    }
}
