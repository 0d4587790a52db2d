package io.tidemark.testing.faults.ordering;

import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.junit.jupiter.api.Test;

class KeyOrderCheckerTest {
    private static final KeyedRecord A0 = new KeyedRecord("a", 0);
    private static final KeyedRecord A1 = new KeyedRecord("a", 1);
    private static final KeyedRecord B0 = new KeyedRecord("b", 0);

    private final Set<KeyedRecord> givenUp = new HashSet<>();

    /** The consumer answers five nanoseconds after it has received the record. */
    private static QueueDelivery confirmed(KeyedRecord record, int count, long at, AcknowledgeType answer) {
        return new QueueDelivery(record, 1, count, at, answer, at + 5, true);
    }

    private static QueueDelivery unconfirmed(KeyedRecord record, long at) {
        return new QueueDelivery(record, 2, 1, at, ACCEPT, at + 5, false);
    }

    private List<String> check(QueueDelivery... deliveries) {
        return KeyOrderChecker.check(List.of(A0, A1), List.of(deliveries), givenUp);
    }

    @Test
    void otherKeysMayPassARetry() {
        assertThat(
                check(confirmed(A0, 1, 0, RELEASE), confirmed(B0, 1, 1, ACCEPT), confirmed(A0, 2, 10, REJECT),
                        confirmed(A1, 1, 20, ACCEPT)))
                .isEmpty();
    }

    @Test
    void aRecordMustNotComeWhileAnEarlierOneIsHeld() {
        assertThat(check(confirmed(A0, 1, 0, ACCEPT), confirmed(A1, 1, 3, ACCEPT)))
                .containsExactly("overtaken: consumer 1 received a #1 before a #0 was decided");
    }

    @Test
    void aRecordMustNotPassOneThatWaitsForItsRetry() {
        assertThat(check(confirmed(A0, 1, 0, RELEASE), confirmed(A1, 1, 10, ACCEPT),
                confirmed(A0, 2, 20, ACCEPT)))
                .anyMatch(each -> each.startsWith("overtaken"));
    }

    @Test
    void aRecordMayBeSkippedOnlyIfItWasGivenUp() {
        assertThat(check(confirmed(A1, 1, 0, ACCEPT))).singleElement().asString().startsWith("overtaken");
        givenUp.add(A0);
        assertThat(check(confirmed(A1, 1, 0, ACCEPT))).isEmpty();
    }

    @Test
    void aNewLeaderMustNotRepeatARecordWhoseSuccessorWasGivenOut() {
        assertThat(check(unconfirmed(A0, 0), confirmed(A1, 1, 10, ACCEPT), confirmed(A0, 1, 20, ACCEPT)))
                .containsExactly("repeated: consumer 1 received a #0 after a #1");
    }

    @Test
    void aResponseMayArriveAfterItsLockHasEnded() {
        assertThat(check(confirmed(A0, 1, 0, ACCEPT), confirmed(A1, 1, 10, ACCEPT), unconfirmed(A0, 20)))
                .as("from an earlier leader").isEmpty();
        assertThat(check(confirmed(A0, 2, 0, ACCEPT), confirmed(A1, 1, 10, ACCEPT),
                confirmed(A0, 1, 20, ACCEPT)))
                .as("with an expired lock").isEmpty();
    }

    @Test
    void aKeyMustNotStayBlocked() {
        assertThat(check(confirmed(A0, 1, 0, ACCEPT)))
                .containsExactly("undecided: no consumer has accepted or rejected a #1");
    }
}
