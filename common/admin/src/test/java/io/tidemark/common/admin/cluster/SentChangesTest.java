package io.tidemark.common.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.system.SystemClock;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class SentChangesTest {
    private final SentChanges changes = new SentChanges(SystemClock.INSTANCE, Long.MAX_VALUE);

    @Test
    void readingAndValidatingLeaveNoDoubt() {
        changes.note("describeTopics", new Object[] {List.of("orders")});
        changes.note("listTopics", null);
        changes.note("incrementalAlterConfigs",
                new Object[] {Map.of(), new AlterConfigsOptions().validateOnly(true)});
        assertThat(changes.doubt(new TimeoutException())).isEmpty();
    }

    @Test
    void aTimeoutOfALaterReadDoesNotHideTheChange() {
        changes.note("createTopics", null);
        changes.note("describeTopics", null);
        assertThat(changes.doubt(new TimeoutException())).contains(ClusterClient.MAY_HAVE_ACTED);
    }

    @Test
    void aRefusalIsCertainUnlessTheRequestMayHaveBeenRepeated() {
        SentChanges impatient = new SentChanges(SystemClock.INSTANCE, 0);
        changes.note("createTopics", null);
        impatient.note("createTopics", null);
        assertThat(changes.doubt(new TopicExistsException(""))).isEmpty();
        assertThat(impatient.doubt(new TopicExistsException(""))).get().asString()
                .contains("earlier attempt");
    }

    @Test
    void aCommandWhoseChangeTimesOutSaysThatItMayHaveActed() throws Exception {
        DeleteTopicsResponseData late = new DeleteTopicsResponseData();
        late.responses()
                .add(new DeletableTopicResult().setName("orders")
                        .setErrorCode(Errors.REQUEST_TIMED_OUT.code()));
        try (PlayedBroker broker = new PlayedBroker(List.of(), ApiKeys.DELETE_TOPICS, (_, _) -> late);
                ClusterClient client = ClusterClient.connect(Map.of("bootstrap.servers", broker.address()))) {
            assertThatThrownBy(() -> client.await(client.admin().deleteTopics(List.of("orders")).all()))
                    .hasMessageEndingWith(ClusterClient.MAY_HAVE_ACTED)
                    .hasCauseInstanceOf(TimeoutException.class);
        }
    }
}
