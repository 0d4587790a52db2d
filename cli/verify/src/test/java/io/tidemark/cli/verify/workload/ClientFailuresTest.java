package io.tidemark.cli.verify.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.history.OperationResult;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientFailuresTest {
    private static Exception create(Class<? extends Exception> type) throws ReflectiveOperationException {
        return type.getConstructor(String.class).newInstance("m");
    }

    @ParameterizedTest
    @ValueSource(classes = {TimeoutException.class, RecordTooLargeException.class,
        SerializationException.class,
        InvalidTopicException.class})
    void whatTheClientRefusesHasFailedButNotWhatItHasSent(Class<? extends Exception> type) throws Exception {
        assertThat(ClientFailures.ofSend(create(type), true)).isEqualTo(OperationResult.FAILED);
        assertThat(ClientFailures.ofSend(create(type), false)).isEqualTo(OperationResult.UNKNOWN);
    }

    /** The client reports these within {@code send} as well, when the record is in its buffer already. */
    @ParameterizedTest
    @ValueSource(classes = {ProducerFencedException.class, InvalidProducerEpochException.class,
        OutOfOrderSequenceException.class, NetworkException.class, KafkaException.class,
        IllegalStateException.class})
    void anyOtherErrorProvesNothing(Class<? extends Exception> type) throws Exception {
        assertThat(ClientFailures.ofSend(create(type), true)).isEqualTo(OperationResult.UNKNOWN);
        assertThat(ClientFailures.ofSend(create(type), false)).isEqualTo(OperationResult.UNKNOWN);
    }

    @Test
    void onlyAConfirmedAbortBeforeAnyCommitHasFailed() {
        assertThat(ClientFailures.ofTransaction(true, false)).isEqualTo(OperationResult.FAILED);
        assertThat(ClientFailures.ofTransaction(true, true)).isEqualTo(OperationResult.UNKNOWN);
        assertThat(ClientFailures.ofTransaction(false, false)).isEqualTo(OperationResult.UNKNOWN);
    }
}
