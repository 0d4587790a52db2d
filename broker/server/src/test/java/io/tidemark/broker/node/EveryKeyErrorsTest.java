package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sends a request of every served key and version to brokers that have to refuse it, and decodes the response. */
@Timeout(120)
class EveryKeyErrorsTest {
    @TempDir
    Path root;

    @Test
    void everyServedVersionHasOneRowOfExpectedErrors() throws Exception {
        try (ObstructedBroker broker = new ObstructedBroker(root, RequestObstacle.NOT_CREATED)) {
            List<String> served = Stream.of(ApiKeys.values()).flatMap(key -> key.allVersions().stream()
                    .filter(version -> broker.serves(key, version)).map(version -> name(key, version)))
                    .toList();

            assertThat(ExpectedErrors.read().stream().map(each -> name(each.key(), each.version())))
                    .as("the rows of expected-errors.txt").containsExactlyInAnyOrderElementsOf(served);
        }
    }

    @ParameterizedTest
    @EnumSource(RequestObstacle.class)
    void everyVersionHasTheErrorWhereItsClientsReadIt(RequestObstacle obstacle) throws Exception {
        List<ExpectedErrors> affected = ExpectedErrors.read().stream()
                .filter(each -> each.byObstacle().containsKey(obstacle)).toList();
        assertThat(affected).isNotEmpty();
        ValidRequests requests = new ValidRequests(root.resolve("data"), obstacle);
        List<String> wrong = new ArrayList<>();
        try (ObstructedBroker broker = new ObstructedBroker(root, obstacle)) {
            // The broker retries some requests for seconds, so all are sent before the first response is read.
            List<ErrorReadingClient> clients = new ArrayList<>();
            for (ExpectedErrors each : affected) {
                clients.add(broker.connect());
                requests.send(clients.getLast(), each.key(), each.version());
            }
            for (ExpectedErrors each : affected) {
                List<String> errors = clients.removeFirst().receive(each.key(), each.version());
                List<String> expected = each.byObstacle().get(obstacle);
                if (!errors.equals(expected))
                    wrong.add(
                            name(each.key(), each.version()) + " has " + errors + " instead of " + expected);
            }
        }
        assertThat(wrong).as(obstacle.name()).isEmpty();
    }

    @Test
    void theFirstVersionOfOffsetFetchHasTheErrorInEachRequestedPartition() throws Exception {
        OffsetFetchRequestData request = new OffsetFetchRequestData().setGroupId(ObstructedBroker.NAME);
        for (String topic : List.of(ObstructedBroker.NAME, "unknown"))
            request.topics()
                    .add(new OffsetFetchRequestTopic().setName(topic).setPartitionIndexes(List.of(0, 1)));
        try (ObstructedBroker broker = new ObstructedBroker(root, RequestObstacle.LOADING)) {
            assertThat(broker.connect().exchange(request, (short) 1)).hasSize(4)
                    .containsOnly("COORDINATOR_LOAD_IN_PROGRESS@topics.partitions");
        }
    }

    @Test
    void aRequestForAllPartitionsHasTheErrorToo() throws Exception {
        try (ObstructedBroker broker = new ObstructedBroker(root, RequestObstacle.MOVED)) {
            ErrorReadingClient client = broker.connect();
            OffsetFetchRequestData offsets = new OffsetFetchRequestData().setGroupId("app").setTopics(null);

            assertThat(client.exchange(offsets, (short) 2)).containsExactly("NOT_COORDINATOR@top");
            assertThat(client.exchange(new ElectLeadersRequestData().setTopicPartitions(null), (short) 1))
                    .containsExactly("REQUEST_TIMED_OUT@top");
            assertThat(
                    client.exchange(new ListPartitionReassignmentsRequestData().setTopics(null), (short) 0))
                    .containsExactly("REQUEST_TIMED_OUT@top");
        }
    }

    private static String name(ApiKeys key, short version) {
        return key.name + " " + version;
    }
}
