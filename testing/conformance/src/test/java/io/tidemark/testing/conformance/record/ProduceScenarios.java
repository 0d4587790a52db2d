package io.tidemark.testing.conformance.record;

import static io.tidemark.testing.conformance.scenario.RecordRequests.fetch;
import static io.tidemark.testing.conformance.scenario.RecordRequests.listOffsets;
import static io.tidemark.testing.conformance.scenario.RecordRequests.part;
import static io.tidemark.testing.conformance.scenario.RecordRequests.produce;
import static io.tidemark.testing.conformance.scenario.TopicRequests.metadata;

import io.tidemark.testing.conformance.scenario.FrameConnection;
import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import io.tidemark.testing.conformance.scenario.TestBatch;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Scenarios of Produce. */
final class ProduceScenarios {
    private static final int LATEST = ApiKeys.PRODUCE.latestVersion(false);

    @Scenario("one batch, every version; then read back")
    void everyVersion(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.each("produce", ApiKeys.PRODUCE,
                version -> produce(client, version, -1, topic, 0, TestBatch.of("one", "two").build()));
        client.step("fetch", fetch(client, 12, topic, 0, 0), 12);
    }

    @Scenario("acknowledgements: all, leader, none, and numbers that mean nothing")
    void acks(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (int version : new int[] {3, 7, LATEST}) {
            for (int acks : new int[] {-1, 1, 2, 5, -2, 32767}) {
                client.step("acks " + acks,
                        produce(client, version, acks, topic, 0, TestBatch.of("x").build()), version);
            }
        }
        client.step("end", listOffsets(-1, topic, 0), 7);
    }

    @Scenario("acks=0: no response, and the next request is served")
    void acksNone(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (int version : new int[] {3, 9, LATEST}) {
            FrameConnection connection = client.connect();
            connection.send(produce(client, version, 0, topic, 0, TestBatch.of("x").build()), version);
            client.record("metadata next, v" + version, connection.call(metadata(), 12));
        }
        client.await("three records", () -> client.send(listOffsets(-1, topic, 0), 7)
                .as(ListOffsetsResponseData.class).topics().getFirst().partitions().getFirst().offset() == 3);
        client.step("fetch", fetch(client, 12, topic, 0, 0), 12);
    }

    @Scenario("acks=0 and an error: the server closes the connection")
    void acksNoneError(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (int version : new int[] {3, 9, 12}) {
            FrameConnection connection = client.connect();
            connection.send(produce(client, version, 0, client.name("none"), 0, TestBatch.of("x").build()),
                    version);
            client.record("unknown topic, then metadata, v" + version, connection.call(metadata(), 12));
            FrameConnection x = client.connect();
            byte[] bad = TestBatch.of("x").bytes();
            bad[70] ^= 1;
            x.send(produce(client, version, 0, topic, 0, TestBatch.raw(bad)), version);
            client.record("corrupt batch, then metadata, v" + version, x.call(metadata(), 12));
        }
    }

    @Scenario("a topic that does not exist, and a partition that does not exist")
    void unknown(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (int version : new int[] {3, 5, 8, 9, 11, 12}) {
            client.step("topic",
                    produce(client, version, -1, client.name("none"), 0, TestBatch.of("x").build()), version);
            client.step("partition 1", produce(client, version, -1, topic, 1, TestBatch.of("x").build()),
                    version);
            client.step("partition -1", produce(client, version, -1, topic, -1, TestBatch.of("x").build()),
                    version);
            client.step("invalid topic", produce(client, version, -1, "a/b", 0, TestBatch.of("x").build()),
                    version);
        }
    }

    @Scenario("topic ids: unknown, zero, and a known one with an unknown partition")
    void topicIds(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (Uuid u : new Uuid[] {new Uuid(4, 5), Uuid.ZERO_UUID}) {
            var request = produce(client, 13, -1, topic, 0, TestBatch.of("x").build());
            request.topicData().iterator().next().setTopicId(u);
            client.step(u.equals(Uuid.ZERO_UUID) ? "zero" : "unknown", request, 13);
        }
        client.step("partition 7", produce(client, 13, -1, topic, 7, TestBatch.of("x").build()), 13);
    }

    @Scenario("offsets inside the batch that do not start at 0 are reassigned")
    void baseOffset(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("base offset 42",
                produce(client, LATEST, -1, topic, 0, TestBatch.of("x", "y").baseOffset(42).build()), LATEST);
        client.step("base offset 7",
                produce(client, LATEST, -1, topic, 0, TestBatch.of("z").baseOffset(7).leaderEpoch(5).build()),
                LATEST);
        client.step("fetch", fetch(client, 12, topic, 0, 0), 12);
    }

    @Scenario("each codec, written and read back as it was sent")
    void codecs(ScenarioClient client) {
        String topic = client.topic("a", 1);
        long at = 0;
        for (CompressionType codec : CompressionType.values()) {
            for (int version : new int[] {3, 6, 7, LATEST}) {
                client.step(codec.name, produce(client, version, -1, topic, 0, TestBatch
                        .of("aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa", "b").with(codec).build()),
                        version);
            }
            client.step("fetch " + codec.name, fetch(client, 12, topic, 0, at), 12);
            at += 8;
        }
    }

    @Scenario("a topic with its own compression changes what is stored")
    void topicCompression(ScenarioClient client) {
        for (String c : new String[] {"gzip", "uncompressed", "lz4"}) {
            String topic = client.topic(c, 1, "compression.type", c);
            client.step("plain into " + c, produce(client, LATEST, -1, topic, 0,
                    TestBatch.of("aaaaaaaaaaaaaaaaaaaaaaaaaaa", "b").build()), LATEST);
            client.step(
                    "snappy into " + c, produce(client, LATEST, -1, topic, 0, TestBatch
                            .of("aaaaaaaaaaaaaaaaaaaaaaaaaaa", "b").with(CompressionType.SNAPPY).build()),
                    LATEST);
            var f = client.send(fetch(client, 12, topic, 0, 0), 12).as(FetchResponseData.class);
            List<String> types = new ArrayList<>();
            for (var b : ((MemoryRecords) f.responses().getFirst().partitions().getFirst().records())
                    .batches())
                types.add(b.compressionType().name + " " + b.lastOffset());
            client.note("stored in " + c, types);
        }
    }

    @Scenario("log append time: the server's clock in the response and in the records")
    void logAppendTime(ScenarioClient client) {
        String topic = client.topic("a", 1, "message.timestamp.type", "LogAppendTime");
        for (int version : new int[] {3, 9, LATEST}) {
            client.step("plain", produce(client, version, -1, topic, 0, TestBatch.of("x", "y").build()),
                    version);
            client.step("gzip", produce(client, version, -1, topic, 0,
                    TestBatch.of("x", "y").with(CompressionType.GZIP).build()), version);
        }
        client.step("fetch", fetch(client, 12, topic, 0, 0), 12);
        client.step("a batch that claims it itself", produce(client, LATEST, -1, topic, 0,
                TestBatch.of("x").timestampType(TimestampType.LOG_APPEND_TIME).build()), LATEST);
        String second = client.topic("b", 1);
        client.step("the same where the topic says create time", produce(client, LATEST, -1, second, 0,
                TestBatch.of("x").timestampType(TimestampType.LOG_APPEND_TIME).build()), LATEST);
    }

    @Scenario("several partitions, one of them bad")
    void onePartitionBad(ScenarioClient client) {
        String topic = client.topic("a", 3);
        String second = client.topic("b", 1);
        for (int version : new int[] {3, 8, LATEST}) {
            byte[] bad = TestBatch.of("bad").bytes();
            bad[TestBatch.CRC] ^= 1;
            client.step("corrupt one", produce(client, version, -1, topic, part(0, TestBatch.of("x").build()),
                    part(1, TestBatch.raw(bad)), part(2, TestBatch.of("y").build())), version);
            client.step("unknown one", produce(client, version, -1, topic, part(0, TestBatch.of("x").build()),
                    part(9, TestBatch.of("y").build())), version);
            var two = produce(client, version, -1, topic, 0, TestBatch.of("x").build());
            var other = produce(client, version, -1, second, 0, TestBatch.raw(bad));
            two.topicData().add(other.topicData().iterator().next().duplicate());
            client.step("two topics", two, version);
        }
        client.step("ends", listOffsets(-1, topic, 0, 1, 2), 7);
    }

    @Scenario("more in-sync replicas asked for than there are replicas")
    void minInsyncReplicas(ScenarioClient client) {
        String topic = client.topic("a", 1, "min.insync.replicas", "2");
        for (int version : new int[] {3, LATEST}) {
            client.step("all", produce(client, version, -1, topic, 0, TestBatch.of("x").build()), version);
            client.step("leader", produce(client, version, 1, topic, 0, TestBatch.of("x").build()), version);
        }
        client.step("end", listOffsets(-1, topic, 0), 7);
    }

    @Scenario("records without key or value, with headers, into a compacted topic")
    void keysAndHeaders(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String compacted = client.topic("c", 1, "cleanup.policy", "compact");
        var header = new RecordHeader("h", new byte[] {65});
        var nullHeader = new RecordHeader("n", (byte[]) null);
        client.step("null key, null value, headers",
                produce(client, LATEST, -1, topic, 0, new TestBatch().add(null, "v").add("k", null)
                        .add(null, null).add("k", "v", header, nullHeader, header).build()),
                LATEST);
        client.step("fetch", fetch(client, 12, topic, 0, 0), 12);
        for (int version : new int[] {3, 8, LATEST}) {
            client.step("no key where keys are needed", produce(client, version, -1, compacted, 0,
                    new TestBatch().add("k", "v").add(null, "w").build()), version);
            client.step("tombstone",
                    produce(client, version, -1, compacted, 0, new TestBatch().add("k", null).build()),
                    version);
        }
    }

    @Scenario("internal topics")
    void internalTopics(ScenarioClient client) {
        client.group("g");
        client.step("__consumer_offsets",
                produce(client, 9, -1, "__consumer_offsets", 0, TestBatch.of("x").build()), 9);
        client.step("__cluster_metadata",
                produce(client, 9, -1, "__cluster_metadata", 0, TestBatch.of("x").build()), 9);
    }

    @Scenario("a thousand records in a batch, a hundred requests in a row")
    void many(ScenarioClient client) {
        String topic = client.topic("a", 1);
        TestBatch batch = new TestBatch();
        for (int i = 0; i < 1000; i++) batch.add("k" + i, "v" + i);
        client.step("a thousand", produce(client, LATEST, -1, topic, 0, batch.build()), LATEST);
        for (int i = 0; i < 99; i++) client.write(topic, 0, TestBatch.of("n" + i).build());
        client.step("the hundredth", produce(client, LATEST, -1, topic, 0, TestBatch.of("n99").build()),
                LATEST);
        client.step("the last few", fetch(client, 12, topic, 0, 1097), 12);
        client.step("in the middle, as little as there can be",
                fetch(client, 12, topic, 0, 1050).setMaxBytes(1), 12);
    }

}
