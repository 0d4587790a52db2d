package io.tidemark.common.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.task.Outcome.Answered;
import io.tidemark.common.task.Outcome.NotDone;
import io.tidemark.common.task.Outcome.Unknown;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class OutcomeTest {
    @Test
    void aRequestForWhichNoControllerHadTimeMayBeSentAgain() {
        assertThat(new NotDone<>("as many as may wait").isRetriable()).isTrue();
        assertThat(new NotDone<>(Errors.NOT_CONTROLLER, "not active").isRetriable()).isTrue();
    }

    /** A controller returns such a refusal as the response; a retriable one would not reach the client. */
    @Test
    void aRefusedRequestIsNotSentAgain() {
        List<Errors> refusals = List.of(Errors.INVALID_REQUEST, Errors.POLICY_VIOLATION,
                Errors.UNKNOWN_SERVER_ERROR, Errors.INVALID_REGISTRATION, Errors.UNSUPPORTED_VERSION,
                Errors.DUPLICATE_BROKER_REGISTRATION, Errors.BROKER_ID_NOT_REGISTERED,
                Errors.INCONSISTENT_CLUSTER_ID);
        assertThat(refusals).noneMatch(each -> new NotDone<>(each, "refused").isRetriable());
    }

    @Test
    void onlyAResponseIsConverted() {
        assertThat(new Answered<>(7).map(String::valueOf)).isEqualTo(new Answered<>("7"));
        assertThat(new NotDone<Integer>(Errors.POLICY_VIOLATION, "too large").map(String::valueOf))
                .isEqualTo(new NotDone<>(Errors.POLICY_VIOLATION, "too large"));
        assertThat(new Unknown<Integer>(Errors.UNKNOWN_SERVER_ERROR, "no response").map(String::valueOf))
                .isEqualTo(new Unknown<>(Errors.UNKNOWN_SERVER_ERROR, "no response"));
    }
}
