package io.tidemark.cli.verify.check;

import static io.tidemark.cli.verify.check.MadeUpHistory.polled;
import static io.tidemark.cli.verify.check.MadeUpHistory.sent;
import static io.tidemark.cli.verify.history.OperationKind.FINAL_READ;
import static io.tidemark.cli.verify.history.OperationKind.SEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.common.admin.CommandException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HistoryCheckerTest {
    private final MadeUpHistory run = new MadeUpHistory();

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void theResultSaysWhatWasChecked() {
        HistoryClient producer = run.producer();
        run.sendAll(producer, 0, 3);
        run.ok(producer, SEND, sent(producer, 9, 1, 0));
        run.poll(run.reader(), polled(producer, 0, 0, 1, 2));
        run.ok(run.reader(), FINAL_READ, polled(producer, 0, 0, 1, 2));

        CheckResult result = run.check();

        assertThat(result.operations()).isEqualTo(6);
        assertThat(result.confirmed()).isEqualTo(4);
        assertThat(result.read()).isEqualTo(6);
        assertThat(result.faults()).isZero();
        assertThat(result.withoutFinalRead()).containsExactly("t-1");
        assertThat(result.delays()).singleElement().satisfies(each -> {
            assertThat(each.partition()).isEqualTo("t-0");
            assertThat(each.nanos()).isPositive();
            assertThat(each.sent()).hasToString("a.jsonl operation 1");
            assertThat(each.read()).hasToString("a.jsonl operation 5");
        });
    }

    @Test
    void onlyTheFirstAnomaliesOfARuleAreKept() {
        HistoryClient producer = run.producer();
        int lost = 3 * AnomalyLog.MAX_EXAMPLES;
        run.sendAll(producer, 0, lost + 1);
        run.poll(run.reader(), polled(producer, 0, 0, lost));

        CheckResult result = run.check();

        assertThat(result.faults()).isEqualTo(lost - 1);
        assertThat(result.findings().getFirst().examples()).hasSize(AnomalyLog.MAX_EXAMPLES);
    }

    @Test
    void aHistoryThatSendsARecordTwiceIsRefused() {
        HistoryClient producer = run.producer();
        run.ok(producer, SEND, sent(producer, 0, 0, 0));
        run.ok(producer, SEND, sent(producer, 0, 0, 1));

        assertThatThrownBy(run::check).hasCauseInstanceOf(CommandException.class).hasMessageContaining(
                "a.jsonl operation 2 sends record 0, which was sent before.");
    }
}
