package io.tidemark.testing.conformance.record;

import static io.tidemark.testing.conformance.scenario.RecordRequests.fetch;
import static io.tidemark.testing.conformance.scenario.RecordRequests.produce;

import io.tidemark.testing.conformance.scenario.FrameConnection;
import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import io.tidemark.testing.conformance.scenario.TestBatch;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of Produce with producer ids, epochs and sequences. */
final class ProduceIdempotenceScenarios {
    private static final int LATEST = ApiKeys.PRODUCE.latestVersion(false);

    @Scenario("idempotent writing: in order, the last batch again, one left out, an old one")
    void sequences(ScenarioClient client) {
        String topic = client.topic("a", 1);
        long producerId = client.producerId().producerId();
        int version = LATEST;
        client.step("0-1", produce(client, version, -1, topic, 0,
                TestBatch.of("a", "b").producer(producerId, 0, 0).build()), version);
        client.step("2",
                produce(client, version, -1, topic, 0, TestBatch.of("c").producer(producerId, 0, 2).build()),
                version);
        client.step("2 again",
                produce(client, version, -1, topic, 0, TestBatch.of("c").producer(producerId, 0, 2).build()),
                version);
        client.step("0-1 again", produce(client, version, -1, topic, 0,
                TestBatch.of("a", "b").producer(producerId, 0, 0).build()), version);
        client.step("5 leaves out 3",
                produce(client, version, -1, topic, 0, TestBatch.of("f").producer(producerId, 0, 5).build()),
                version);
        client.step("2-3 overlaps", produce(client, version, -1, topic, 0,
                TestBatch.of("c", "d").producer(producerId, 0, 2).build()), version);
        for (int s = 3; s < 9; s++)
            client.step("" + s, produce(client, version, -1, topic, 0,
                    TestBatch.of("n" + s).producer(producerId, 0, s).build()), version);
        client.step("0-1, long past", produce(client, version, -1, topic, 0,
                TestBatch.of("a", "b").producer(producerId, 0, 0).build()), version);
        client.step("fetch", fetch(client, 12, topic, 0, 0), 12);
    }

    @Scenario("the sequence wraps around")
    void sequenceWrap(ScenarioClient client) {
        String topic = client.topic("a", 1);
        long producerId = client.producerId().producerId();
        client.step("an unknown producer begins near the end", produce(client, LATEST, -1, topic, 0,
                TestBatch.of("a").producer(producerId, 0, Integer.MAX_VALUE - 1).build()), LATEST);
        client.step("across the end",
                produce(client, LATEST, -1, topic, 0,
                        TestBatch.of("b", "c", "d").producer(producerId, 0, Integer.MAX_VALUE).build()),
                LATEST);
        client.step("goes on",
                produce(client, LATEST, -1, topic, 0, TestBatch.of("e").producer(producerId, 0, 2).build()),
                LATEST);
        client.step("repeated across the end",
                produce(client, LATEST, -1, topic, 0,
                        TestBatch.of("b", "c", "d").producer(producerId, 0, Integer.MAX_VALUE).build()),
                LATEST);
    }

    @Scenario("producer epochs: a new one must begin at 0, an old one is fenced")
    void epochs(ScenarioClient client) {
        String topic = client.topic("a", 1);
        long producerId = client.producerId().producerId();
        client.step("epoch 0",
                produce(client, LATEST, -1, topic, 0, TestBatch.of("a").producer(producerId, 0, 0).build()),
                LATEST);
        client.step("epoch 1 at 3",
                produce(client, LATEST, -1, topic, 0, TestBatch.of("b").producer(producerId, 1, 3).build()),
                LATEST);
        client.step("epoch 1 at 0",
                produce(client, LATEST, -1, topic, 0, TestBatch.of("b").producer(producerId, 1, 0).build()),
                LATEST);
        for (int version : new int[] {3, 9, LATEST}) {
            client.step("epoch 0 again", produce(client, version, -1, topic, 0,
                    TestBatch.of("c").producer(producerId, 0, 1).build()), version);
        }
        client.step("epoch 9 at 0",
                produce(client, LATEST, -1, topic, 0, TestBatch.of("d").producer(producerId, 9, 0).build()),
                LATEST);
    }

    @Scenario("an unknown producer, and fields that contradict each other")
    void strangeProducers(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.step("unknown at 0",
                produce(client, LATEST, -1, topic, 0, TestBatch.of("a").producer(987654321L, 0, 0).build()),
                LATEST);
        client.step("unknown at 5",
                produce(client, LATEST, -1, topic, 0, TestBatch.of("a").producer(987654322L, 0, 5).build()),
                LATEST);
        byte[] bytes = TestBatch.of("a").bytes();
        client.step("id without epoch",
                produce(client, LATEST, -1, topic, 0,
                        TestBatch.raw(TestBatch.patchLong(bytes.clone(), TestBatch.PRODUCER_ID, 987654323L))),
                LATEST);
        byte[] c = TestBatch.of("a").producer(987654324L, 0, 0).bytes();
        client.step("id without sequence", produce(client, LATEST, -1, topic, 0,
                TestBatch.raw(TestBatch.patchInt(c, TestBatch.SEQUENCE, -1))), LATEST);
        client.step("id -2",
                produce(client, LATEST, -1, topic, 0,
                        TestBatch.raw(
                                TestBatch.patchLong(TestBatch.of("a").bytes(), TestBatch.PRODUCER_ID, -2))),
                LATEST);
    }

    @Scenario("a transactional batch without a transaction")
    void transactionalWithout(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String id = client.transactional("tx");
        var producer = client.producerId(id);
        for (int version : new int[] {3, 9, 11}) {
            client.step("not added to the transaction",
                    produce(client, version, -1, topic, 0,
                            TestBatch.of("x").producer(producer.producerId(), producer.producerEpoch(), 0)
                                    .transactional().build())
                            .setTransactionalId(id),
                    version);
        }
        client.step("transactional batch, no transactional id",
                produce(client, LATEST, -1, topic, 0,
                        TestBatch.of("x").producer(producer.producerId(), producer.producerEpoch(), 0)
                                .transactional().build()),
                LATEST);
        client.step("transactional id, plain batch",
                produce(client, LATEST, -1, topic, 0, TestBatch.of("x").build()).setTransactionalId(id),
                LATEST);
        client.step("no producer at all",
                produce(client, LATEST, -1, topic, 0,
                        TestBatch.raw(
                                TestBatch.patchShort(TestBatch.of("x").bytes(), TestBatch.ATTRIBUTES, 0x10)))
                        .setTransactionalId(id),
                LATEST);
    }

    @Scenario("written without waiting: answered in order, offsets in order")
    void pipelined(ScenarioClient client) {
        String topic = client.topic("a", 1);
        long producerId = client.producerId().producerId();
        FrameConnection connection = client.connect();
        int[] c = new int[10];
        for (int i = 0; i < 10; i++)
            c[i] = connection.send(produce(client, LATEST, -1, topic, 0,
                    TestBatch.of("n" + i).producer(producerId, 0, i).build()), LATEST);
        for (int i = 0; i < 10; i++)
            client.record("response " + i, connection.read(ApiKeys.PRODUCE, LATEST, c[i]));
    }
}
