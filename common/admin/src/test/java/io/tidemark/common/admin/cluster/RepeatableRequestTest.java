package io.tidemark.common.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;

class RepeatableRequestTest {
    private final Queue<Exception> failures = new ArrayDeque<>();

    private String send() throws CommandException {
        Exception failure = failures.poll();
        if (failure != null)
            throw new CommandException("refused", failure);
        return "done";
    }

    @Test
    void requestOfUnknownOutcomeIsSentAgain() throws CommandException {
        failures.addAll(List.of(new TimeoutException(), new TimeoutException()));
        assertThat(RepeatableRequest.await(this::send)).isEqualTo("done");
    }

    @Test
    void refusedRequestIsNotSentAgain() {
        failures.addAll(List.of(new TopicAuthorizationException("orders"), new TimeoutException()));
        assertThatThrownBy(() -> RepeatableRequest.await(this::send)).isInstanceOf(CommandException.class);
        assertThat(failures).hasSize(1);
    }
}
