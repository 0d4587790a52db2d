package io.tidemark.cli.verify.check;

import static io.tidemark.cli.verify.check.MadeUpHistory.polled;
import static io.tidemark.cli.verify.check.MadeUpHistory.sent;
import static io.tidemark.cli.verify.history.OperationKind.SEND;
import static io.tidemark.cli.verify.history.OperationResult.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.history.HistoryClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RecordPlacesTest {
    private final MadeUpHistory run = new MadeUpHistory();
    private final HistoryClient producer = run.producer();
    private final HistoryClient reader = run.reader();

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void whatWasSentIsReadWhereItWasSent() {
        run.sendAll(producer, 0, 3);
        run.poll(reader, polled(producer, 0, 0, 1, 2));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void twoReadersThatSeeDifferentRecordsAtAnOffsetAreAFault() {
        run.run(producer, SEND, UNKNOWN, sent(producer, 0, 0, -1));
        run.run(producer, SEND, UNKNOWN, sent(producer, 1, 0, -1));
        run.poll(reader, polled(sent(producer, 0, 0, 5)));
        run.poll(run.reader(), polled(sent(producer, 1, 0, 5)));

        assertThat(run.faults()).containsExactly(Rule.INCONSISTENT_OFFSETS);
        assertThat(run.check().findings().getFirst().examples()).singleElement().satisfies(each -> {
            assertThat(each.place()).isEqualTo("t-0");
            assertThat(each.sentence())
                    .isEqualTo(
                            "Offset 5 has record 0 of client-0, and also record 1 of client-0.");
            assertThat(each.proof()).extracting(Object::toString).containsExactly("a.jsonl operation 3",
                    "a.jsonl operation 4");
        });
    }

    @Test
    void anOffsetThatOnlyTheLeaderHadConfirmedMayBeUsedAgain() {
        HistoryClient careless = run.client(false, 1, false, "");
        run.ok(careless, SEND, sent(careless, 0, 0, 0));
        run.ok(producer, SEND, sent(producer, 0, 0, 0));
        run.poll(reader, polled(sent(producer, 0, 0, 0)));

        assertThat(run.faults()).isEmpty();
        assertThat(run.allowed()).contains(Rule.INCONSISTENT_OFFSETS);
    }

    @Test
    void anIdempotentProducerWritesARecordOnce() {
        run.ok(producer, SEND, sent(producer, 0, 0, 0));
        run.poll(reader, polled(sent(producer, 0, 0, 0), sent(producer, 0, 0, 1)));

        assertThat(run.faults()).containsExactly(Rule.DUPLICATE);
    }

    @Test
    void retriesWithoutIdempotenceMayWriteARecordAgain() {
        HistoryClient simple = run.client(false, -1, false, "");
        run.ok(simple, SEND, sent(simple, 0, 0, 1));
        run.poll(reader, polled(sent(simple, 0, 0, 0), sent(simple, 0, 0, 1)));
        run.poll(run.reader(), polled(sent(simple, 0, 0, 0), sent(simple, 0, 0, 1)));

        assertThat(run.faults()).isEmpty();
        assertThat(run.allowed()).containsExactly(Rule.DUPLICATE);
        assertThat(run.check().findings().getFirst().allowed()).isEqualTo(1);
    }

    @Test
    void aReadMayEndBeforeItsSendDoes() {
        long sending = run.begin(producer, SEND, sent(producer, 0, 0, -1));
        run.poll(reader, polled(sent(producer, 0, 0, 0)));
        run.end(sending, io.tidemark.cli.verify.history.OperationResult.OK, sent(producer, 0, 0, 0));

        assertThat(run.check().findings()).isEmpty();
    }
}
