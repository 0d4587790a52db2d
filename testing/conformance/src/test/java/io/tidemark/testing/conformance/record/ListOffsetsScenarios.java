package io.tidemark.testing.conformance.record;

import static io.tidemark.testing.conformance.scenario.RecordRequests.listOffsets;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import io.tidemark.testing.conformance.scenario.TestBatch;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.CompressionType;

/** Scenarios of ListOffsets. */
final class ListOffsetsScenarios {
    private static final int LATEST = ApiKeys.LIST_OFFSETS.latestVersion(false);

    private static String filled(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.write(topic, 0,
                new TestBatch().add(TestBatch.T0, "a", "0").add(TestBatch.T0 + 100, "b", "1").build());
        client.write(topic, 0, new TestBatch().add(TestBatch.T0 + 50, "c", "2").build());
        client.write(topic, 0,
                new TestBatch().add(TestBatch.T0 + 200, "d", "3").add(TestBatch.T0 + 150, "e", "4").build());
        return topic;
    }

    @Scenario("all special times, every version")
    void special(ScenarioClient client) {
        String topic = filled(client);
        for (long timestamp : new long[] {-1, -2, -3, -4, -5, -6, -7, Long.MIN_VALUE}) {
            client.each("time " + timestamp, ApiKeys.LIST_OFFSETS,
                    version -> listOffsets(timestamp, topic, 0));
        }
    }

    @Scenario("all special times of an empty partition")
    void empty(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (long timestamp : new long[] {-1, -2, -3, -4, -5, 0, TestBatch.T0})
            client.step("time " + timestamp, listOffsets(timestamp, topic, 0), LATEST);
    }

    @Scenario("by time: before, at, between, out of order, after")
    void byTime(ScenarioClient client) {
        String topic = filled(client);
        for (int version : new int[] {1, 4, 7, LATEST}) {
            for (long d : new long[] {-1000, 0, 1, 50, 60, 100, 101, 150, 160, 200, 201}) {
                client.step("T0 + " + d, listOffsets(TestBatch.T0 + d, topic, 0), version);
            }
            client.step("zero", listOffsets(0, topic, 0), version);
            client.step("for ever", listOffsets(Long.MAX_VALUE, topic, 0), version);
        }
    }

    @Scenario("by time inside compressed batches")
    void byTimeCompressed(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (CompressionType codec : CompressionType.values()) {
            client.write(topic, 0, new TestBatch().with(codec).add(TestBatch.T0 + codec.id * 1000L, "a", "0")
                    .add(TestBatch.T0 + codec.id * 1000L + 100, "b", "1").build());
        }
        for (CompressionType codec : CompressionType.values())
            client.step(codec.name, listOffsets(TestBatch.T0 + codec.id * 1000L + 50, topic, 0), LATEST);
        client.step("largest", listOffsets(-3, topic, 0), LATEST);
    }

    @Scenario("the largest timestamp, in the middle of the log")
    void maxTimestamp(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.write(topic, 0, new TestBatch().add(TestBatch.T0 + 5, "a", "0").build());
        client.write(topic, 0, new TestBatch().add(TestBatch.T0 + 900, "b", "1")
                .add(TestBatch.T0 + 1000, "b", "2").add(TestBatch.T0 + 1000, "b", "3").build());
        client.write(topic, 0, new TestBatch().add(TestBatch.T0 + 7, "c", "4").build());
        for (int version = 7; version <= LATEST; version++)
            client.step("largest", listOffsets(-3, topic, 0), version);
    }

    @Scenario("after DeleteRecords")
    void deletedHead(ScenarioClient client) {
        String topic = filled(client);
        client.send(DeleteRecordsScenarios.upTo(topic, 0, 2), 2);
        for (long timestamp : new long[] {-1, -2, -3, -4, 0, TestBatch.T0, TestBatch.T0 + 100})
            client.step("time " + timestamp, listOffsets(timestamp, topic, 0), LATEST);
        client.send(DeleteRecordsScenarios.upTo(topic, 0, -1), 2);
        for (long timestamp : new long[] {-1, -2, -3, -4, 0})
            client.step("all deleted, time " + timestamp, listOffsets(timestamp, topic, 0), LATEST);
    }

    @Scenario("topics and partitions that do not exist")
    void unknown(ScenarioClient client) {
        String topic = filled(client);
        client.each("topic", ApiKeys.LIST_OFFSETS, version -> listOffsets(-1, client.name("none"), 0));
        client.each("partition", ApiKeys.LIST_OFFSETS, version -> listOffsets(-1, topic, 0, 5));
        client.step("partition -1", listOffsets(-1, topic, -1), LATEST);
        client.step("invalid topic", listOffsets(-1, "a/b", 0), LATEST);
        client.step("no topics", new ListOffsetsRequestData().setReplicaId(-1), LATEST);
        client.step("one partition twice", listOffsets(-1, topic, 0, 0), LATEST);
    }

    @Scenario("leader epochs: the right one, a future one, a negative one")
    void currentLeaderEpoch(ScenarioClient client) {
        String topic = filled(client);
        for (int version : new int[] {4, 7, LATEST}) {
            for (int epoch : new int[] {0, 1, 99, -2}) {
                var request = listOffsets(-1, topic, 0);
                request.topics().getFirst().partitions().getFirst().setCurrentLeaderEpoch(epoch);
                client.step("epoch " + epoch, request, version);
            }
        }
    }

    @Scenario("isolation levels, and claims to be a replica")
    void isolationAndReplica(ScenarioClient client) {
        String topic = filled(client);
        for (int version : new int[] {2, LATEST}) {
            for (int i : new int[] {0, 1, 2})
                client.step("level " + i, listOffsets(-1, topic, 0).setIsolationLevel((byte) i), version);
            for (int r : new int[] {-2, 9999})
                client.step("replica " + r, listOffsets(-1, topic, 0).setReplicaId(r), version);
        }
    }
}
