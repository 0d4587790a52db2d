package io.tidemark.cli.verify.check;

import static io.tidemark.cli.verify.check.MadeUpHistory.polled;
import static io.tidemark.cli.verify.history.OperationKind.TRANSACTION;
import static io.tidemark.cli.verify.history.OperationResult.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.history.HistoryClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConsumeCountsTest {
    private final MadeUpHistory run = new MadeUpHistory();

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void aGroupThatProcessesARecordTwiceIsNoted() {
        HistoryClient producer = run.producer();
        run.sendAll(producer, 0, 3);
        run.ok(run.processor(), TRANSACTION, polled(producer, 0, 0, 1));
        run.ok(run.client(true, -1, true, "another"), TRANSACTION, polled(producer, 0, 0, 1, 2));
        run.run(run.processor(), TRANSACTION, FAILED, polled(producer, 0, 0, 1));
        assertThat(run.check().findings()).isEmpty();

        run.ok(run.processor(), TRANSACTION, polled(producer, 0, 1, 2));

        assertThat(run.faults()).isEmpty();
        assertThat(run.allowed()).containsExactly(Rule.CONSUME_COUNTS);
        assertThat(run.check().findings().getFirst().allowed()).isEqualTo(1);
    }
}
