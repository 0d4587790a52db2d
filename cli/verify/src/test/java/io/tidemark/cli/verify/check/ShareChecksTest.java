package io.tidemark.cli.verify.check;

import static io.tidemark.cli.verify.check.MadeUpHistory.polled;
import static io.tidemark.cli.verify.check.MadeUpHistory.position;
import static io.tidemark.cli.verify.history.OperationKind.ACCEPT;
import static io.tidemark.cli.verify.history.OperationKind.ACQUIRE;
import static io.tidemark.cli.verify.history.OperationKind.FINAL_READ;
import static io.tidemark.cli.verify.history.OperationKind.SHARE_OFFSETS;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.OperationResult;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShareChecksTest {
    private final MadeUpHistory run = new MadeUpHistory();
    private final HistoryClient producer = run.producer();
    private final HistoryClient one = run.client(false, 0, false, "s");
    private final HistoryClient other = run.client(false, 0, false, "s");

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void membersReceiveRecordsInAnyOrderAndAgainUntilAnAcceptanceIsConfirmed() {
        run.sendAll(producer, 0, 4);
        run.ok(one, ACQUIRE, polled(producer, 0, 3, 0));
        run.run(one, ACCEPT, OperationResult.UNKNOWN, polled(producer, 0, 3, 0));
        run.ok(other, ACQUIRE, polled(producer, 0, 0, 1, 2, 3));
        run.ok(other, ACCEPT, polled(producer, 0, 0, 1, 2, 3));
        run.ok(one, SHARE_OFFSETS, position(0, 4));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void aRecordThatOneGroupAcceptsTwiceIsAFault() {
        run.sendAll(producer, 0, 1);
        run.ok(one, ACCEPT, polled(producer, 0, 0));
        run.ok(run.client(false, 0, false, "another"), ACCEPT, polled(producer, 0, 0));
        assertThat(run.faults()).isEmpty();

        run.ok(other, ACCEPT, polled(producer, 0, 0));
        assertThat(run.faults()).containsExactly(Rule.ACCEPTED_TWICE);
    }

    @ParameterizedTest
    @CsvSource({"4, true", "5, false"})
    void aSecondAcceptanceIsAFaultUnlessItsLockMayHaveExpired(int seconds, boolean isFault) {
        run.sendAll(producer, 0, 1);
        run.ok(one, ACQUIRE);
        run.elapse(Duration.ofSeconds(seconds));
        run.ok(other, ACQUIRE, polled(producer, 0, 0));
        run.ok(other, ACCEPT, polled(producer, 0, 0));
        run.ok(one, ACQUIRE, polled(producer, 0, 0));
        run.ok(one, ACCEPT, polled(producer, 0, 0));

        assertThat(run.faults()).isEqualTo(isFault ? List.of(Rule.ACCEPTED_TWICE) : List.of());
    }

    @Test
    void aRecordThatTheGroupPassesWithoutADeliveryIsAFault() {
        run.sendAll(producer, 0, 4);
        run.ok(run.reader(), FINAL_READ, polled(producer, 0, 0, 1, 2, 3));
        run.ok(one, ACQUIRE, polled(producer, 0, 1, 3));
        run.ok(one, SHARE_OFFSETS, position(0, 2));
        assertThat(run.faults()).isEmpty();

        run.ok(one, SHARE_OFFSETS, position(0, 4));
        assertThat(run.faults()).containsExactly(Rule.UNDELIVERED);
    }

    @Test
    void aDeliveredRecordThatWasNeverSentIsAFault() {
        run.ok(one, ACQUIRE, polled(producer, 0, 0));

        assertThat(run.faults()).containsExactly(Rule.FOREIGN_RECORD);
    }
}
