package io.tidemark.testing.conformance.record;

import static io.tidemark.testing.conformance.scenario.RecordRequests.fetch;
import static io.tidemark.testing.conformance.scenario.RecordRequests.listOffsets;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import io.tidemark.testing.conformance.scenario.TestBatch;
import java.util.List;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of DeleteRecords. */
final class DeleteRecordsScenarios {
    static DeleteRecordsRequestData upTo(String topic, int partition, long offset) {
        return new DeleteRecordsRequestData().setTimeoutMs(5000).setTopics(List.of(new DeleteRecordsTopic()
                .setName(topic)
                .setPartitions(List
                        .of(new DeleteRecordsPartition().setPartitionIndex(partition).setOffset(offset)))));
    }

    @Scenario("to an offset, to the same, back, to the end, beyond; every version")
    void offsets(ScenarioClient client) {
        for (int version = 0; version <= ApiKeys.DELETE_RECORDS.latestVersion(false); version++) {
            String topic = client.topic("a" + version, 1);
            client.write(topic, 0, TestBatch.of("a", "b", "c", "d").build());
            for (long offset : new long[] {0, 2, 2, 1, 5, -2, -1, 4, 100})
                client.step("to " + offset, upTo(topic, 0, offset), version);
            client.step("start", listOffsets(-2, topic, 0), 7);
        }
    }

    @Scenario("in the middle of a batch: the batch comes, its log starts later")
    void middle(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.write(topic, 0, TestBatch.of("a", "b", "c", "d").build());
        client.step("to 2", upTo(topic, 0, 2));
        client.step("fetch from 2", fetch(client, 12, topic, 0, 2), 12);
        client.step("fetch from 1", fetch(client, 12, topic, 0, 1), 12);
    }

    @Scenario("a compacted topic refuses, one both compacted and deleted does not")
    void compacted(ScenarioClient client) {
        String topic = client.topic("a", 1, "cleanup.policy", "compact");
        String second = client.topic("b", 1, "cleanup.policy", "compact,delete");
        client.write(topic, 0, TestBatch.of("a", "b").build());
        client.write(second, 0, TestBatch.of("a", "b").build());
        client.step("compact", upTo(topic, 0, 1));
        client.step("compact,delete", upTo(second, 0, 1));
    }

    @Scenario("topics and partitions that do not exist, internal ones")
    void unknown(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.group("g");
        client.step("topic", upTo(client.name("none"), 0, 0));
        client.step("partition", upTo(topic, 7, 0));
        client.step("partition -1", upTo(topic, -1, 0));
        client.step("invalid topic", upTo("a/b", 0, 0));
        client.step("internal", upTo("__consumer_offsets", 0, 0));
        client.step("none", new DeleteRecordsRequestData().setTimeoutMs(1000));
    }
}
