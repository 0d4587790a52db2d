package io.tidemark.testing.conformance.record;

import static io.tidemark.testing.conformance.scenario.RecordRequests.listOffsets;
import static io.tidemark.testing.conformance.scenario.RecordRequests.produce;

import io.tidemark.testing.conformance.scenario.FrameConnection;
import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import io.tidemark.testing.conformance.scenario.TestBatch;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Scenarios of Produce with batches that are malformed or not allowed. */
final class ProduceValidationScenarios {
    private static final int LATEST = ApiKeys.PRODUCE.latestVersion(false);

    @Scenario("a batch whose checksum is wrong")
    void corrupt(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (int version : new int[] {3, 8, 10, LATEST}) {
            byte[] bytes = TestBatch.of("hello").bytes();
            bytes[TestBatch.CRC] ^= 0x55;
            client.step("checksum", produce(client, version, -1, topic, 0, TestBatch.raw(bytes)), version);
            byte[] c = TestBatch.of("hello").bytes();
            c[c.length - 2] ^= 0x55;
            client.step("body", produce(client, version, -1, topic, 0, TestBatch.raw(c)), version);
        }
        client.step("end", listOffsets(-1, topic, 0), 7);
    }

    @Scenario("batches of the formats before version 2, and of none that exists")
    void magic(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (int version : new int[] {3, 9, LATEST}) {
            for (int m : new int[] {0, 1}) {
                client.step("magic " + m,
                        produce(client, version, -1, topic, 0, TestBatch.of("x").magic(m).build()), version);
            }
            byte[] bytes = TestBatch.of("x").bytes();
            bytes[TestBatch.MAGIC] = 3;
            client.step("magic 3", produce(client, version, -1, topic, 0, TestBatch.raw(bytes)), version);
            byte[] c = TestBatch.of("x").bytes();
            c[TestBatch.MAGIC] = -1;
            client.step("magic -1", produce(client, version, -1, topic, 0, TestBatch.raw(c)), version);
        }
    }

    @Scenario("a batch larger than the topic takes")
    void tooLarge(ScenarioClient client) {
        String topic = client.topic("a", 1, "max.message.bytes", "1000");
        for (int version : new int[] {3, 8, LATEST}) {
            client.step("2000 bytes",
                    produce(client, version, -1, topic, 0, TestBatch.of("x".repeat(2000)).build()), version);
            client.step("900 bytes",
                    produce(client, version, -1, topic, 0, TestBatch.of("x".repeat(900)).build()), version);
            client.step("2000 bytes that compress well", produce(client, version, -1, topic, 0,
                    TestBatch.of("x".repeat(2000)).with(CompressionType.GZIP).build()), version);
        }
        String second = client.topic("b", 1);
        client.step("more than the server's limit",
                produce(client, LATEST, -1, second, 0, TestBatch.of("x".repeat(1048600)).build()), LATEST);
    }

    @Scenario("null in place of records, waited for two seconds only")
    void nullRecords(ScenarioClient client) {
        String topic = client.topic("a", 1);
        FrameConnection connection = client.connect();
        connection.timeout(2000);
        client.record("null", connection.call(produce(client, LATEST, -1, topic, 0, null), LATEST));
        client.step("end", listOffsets(-1, topic, 0), 7);
    }

    @Scenario("nothing in the partition: no bytes, a batch without records")
    void empty(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (int version : new int[] {3, 8, 9, LATEST}) {
            client.step("no bytes", produce(client, version, -1, topic, 0, MemoryRecords.EMPTY), version);
        }
        byte[] bytes = Arrays.copyOf(TestBatch.of("x").bytes(), TestBatch.BODY);
        ByteBuffer.wrap(bytes).putInt(TestBatch.LENGTH, bytes.length - 12);
        ByteBuffer.wrap(bytes).putInt(TestBatch.LAST_DELTA, -1);
        TestBatch.patchInt(bytes, TestBatch.COUNT, 0);
        client.step("a batch without records", produce(client, LATEST, -1, topic, 0, TestBatch.raw(bytes)),
                LATEST);
        client.step("no topics", new ProduceRequestData().setAcks((short) -1).setTimeoutMs(1000), LATEST);
        client.step("no partitions", produce(client, LATEST, -1, topic), LATEST);
    }

    @Scenario("counts and deltas in the batch header that do not agree with its records")
    void wrongCounts(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (CompressionType codec : new CompressionType[] {CompressionType.NONE, CompressionType.LZ4}) {
            for (int n : new int[] {1, 3, 0, -1}) {
                client.step("count " + n + " of 2, " + codec.name,
                        produce(client, LATEST, -1, topic, 0, TestBatch.raw(TestBatch
                                .patchInt(TestBatch.of("x", "y").with(codec).bytes(), TestBatch.COUNT, n))),
                        LATEST);
            }
            for (int n : new int[] {0, 5, -1}) {
                client.step("last delta " + n + " of 1, " + codec.name,
                        produce(client, LATEST, -1, topic, 0,
                                TestBatch.raw(TestBatch.patchInt(TestBatch.of("x", "y").with(codec).bytes(),
                                        TestBatch.LAST_DELTA, n))),
                        LATEST);
            }
        }
    }

    @Scenario("lengths in the batch header that lie, and bytes that are no batch")
    void wrongLengths(ScenarioClient client) {
        String topic = client.topic("a", 1);
        byte[] good = TestBatch.of("x", "y").bytes();
        client.step("cut off",
                produce(client, LATEST, -1, topic, 0, TestBatch.raw(Arrays.copyOf(good, good.length - 3))),
                LATEST);
        client.step("header alone",
                produce(client, LATEST, -1, topic, 0, TestBatch.raw(Arrays.copyOf(good, 30))), LATEST);
        client.step("twelve bytes",
                produce(client, LATEST, -1, topic, 0, TestBatch.raw(Arrays.copyOf(good, 12))), LATEST);
        client.step("three bytes", produce(client, LATEST, -1, topic, 0, TestBatch.raw(new byte[3])), LATEST);
        byte[] len = good.clone();
        ByteBuffer.wrap(len).putInt(TestBatch.LENGTH, 5);
        client.step("length 5", produce(client, LATEST, -1, topic, 0, TestBatch.raw(len)), LATEST);
        byte[] neg = good.clone();
        ByteBuffer.wrap(neg).putInt(TestBatch.LENGTH, -1);
        client.step("length -1", produce(client, LATEST, -1, topic, 0, TestBatch.raw(neg)), LATEST);
        client.step("a good batch and half of one",
                produce(client, LATEST, -1, topic, 0, TestBatch.raw(good, Arrays.copyOf(good, 40))), LATEST);
        client.step("end", listOffsets(-1, topic, 0), 7);
    }

    @Scenario("two batches for one partition in one request")
    void twoBatches(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (int version : new int[] {3, LATEST}) {
            client.step("two", produce(client, version, -1, topic, 0,
                    TestBatch.raw(TestBatch.of("x").bytes(), TestBatch.of("y").bytes())), version);
        }
    }

    @Scenario("timestamps far ahead, far back, negative, and none")
    void timestamps(ScenarioClient client) {
        String topic = client.topic("a", 1);
        long now = System.currentTimeMillis();
        client.step("two days ahead", produce(client, LATEST, -1, topic, 0,
                new TestBatch().add(now + 172_800_000L, "k", "v").build()), LATEST);
        client.step("year 1970",
                produce(client, LATEST, -1, topic, 0, new TestBatch().add(1000, "k", "v").build()), LATEST);
        client.step("zero", produce(client, LATEST, -1, topic, 0, new TestBatch().add(0, "k", "v").build()),
                LATEST);
        client.step("none", produce(client, LATEST, -1, topic, 0, TestBatch.raw(TestBatch.patchLong(
                TestBatch.patchLong(new TestBatch().add(0, "k", "v").bytes(), TestBatch.BASE_TIMESTAMP, -1),
                TestBatch.MAX_TIMESTAMP, -1))), LATEST);
        client.step("one of two ahead", produce(client, LATEST, -1, topic, 0,
                new TestBatch().add(TestBatch.T0, "k", "v").add(now + 172_800_000L, "k", "w").build()),
                LATEST);
        String second = client.topic("b", 1, "message.timestamp.before.max.ms", "1000",
                "message.timestamp.after.max.ms", "1000");
        client.step("older than the topic takes",
                produce(client, LATEST, -1, second, 0, TestBatch.of("x").build()), LATEST);
    }

    @Scenario("a codec number that does not exist, and bytes that do not decompress")
    void badCompression(ScenarioClient client) {
        String topic = client.topic("a", 1);
        for (int c : new int[] {5, 6, 7}) {
            client.step("codec " + c,
                    produce(client, LATEST, -1, topic, 0, TestBatch
                            .raw(TestBatch.patchShort(TestBatch.of("x").bytes(), TestBatch.ATTRIBUTES, c))),
                    LATEST);
        }
        for (int c : new int[] {1, 2, 3, 4}) {
            client.step("plain bytes said to be codec " + c,
                    produce(client, LATEST, -1, topic, 0, TestBatch
                            .raw(TestBatch.patchShort(TestBatch.of("x").bytes(), TestBatch.ATTRIBUTES, c))),
                    LATEST);
        }
    }

    @Scenario("a control batch from a client")
    void controlBatch(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("control",
                produce(client, LATEST, -1, topic, 0, TestBatch.raw(TestBatch.of("x").bytesAsControl())),
                LATEST);
        client.step("control from a producer", produce(client, LATEST, -1, topic, 0,
                TestBatch.raw(TestBatch.of("x").producer(55, 0, 0).bytesAsControl())), LATEST);
    }
}
