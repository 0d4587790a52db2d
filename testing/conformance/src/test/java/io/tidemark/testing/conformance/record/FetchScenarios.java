package io.tidemark.testing.conformance.record;

import static io.tidemark.testing.conformance.scenario.RecordRequests.at;
import static io.tidemark.testing.conformance.scenario.RecordRequests.fetch;
import static io.tidemark.testing.conformance.scenario.RecordRequests.fetchTopic;
import static io.tidemark.testing.conformance.scenario.RecordRequests.listOffsets;
import static io.tidemark.testing.conformance.scenario.TopicRequests.ints;

import io.tidemark.testing.conformance.scenario.FrameConnection;
import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import io.tidemark.testing.conformance.scenario.TestBatch;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.CompressionType;

/** Scenarios of Fetch. */
final class FetchScenarios {
    private static final int LATEST = ApiKeys.FETCH.latestVersion(false);

    private static String filled(ScenarioClient client, int n) {
        String topic = client.topic("a", 1);
        for (int i = 0; i < n; i++) client.write(topic, 0, TestBatch.of("value " + i).build());
        return topic;
    }

    @Scenario("three batches, every version")
    void everyVersion(ScenarioClient client) {
        String topic = filled(client, 3);
        client.each("fetch", ApiKeys.FETCH, version -> fetch(client, version, topic, 0, 0));
    }

    @Scenario("from the middle of a batch, the end, beyond it, and before the start")
    void offsets(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.write(topic, 0, TestBatch.of("a", "b", "c", "d").build());
        for (int version : new int[] {4, 7, 12, LATEST}) {
            for (long offset : new long[] {2, 4, 5, 1000, -1, -5, Long.MAX_VALUE})
                client.step("offset " + offset, fetch(client, version, topic, 0, offset), version);
        }
    }

    @Scenario("offsets on both sides of a log whose head was deleted")
    void deletedHead(ScenarioClient client) {
        String topic = filled(client, 5);
        client.send(DeleteRecordsScenarios.upTo(topic, 0, 3), 2);
        for (int version : new int[] {4, 5, 12, LATEST}) {
            for (long offset : new long[] {0, 2, 3, 4, 5, 6})
                client.step("offset " + offset, fetch(client, version, topic, 0, offset), version);
        }
    }

    @Scenario("topics and partitions that do not exist, by name")
    void unknown(ScenarioClient client) {
        String topic = filled(client, 1);
        for (int version : new int[] {4, 6, 7, 11, 12}) {
            client.step("topic", fetch(client, version, client.name("none"), 0, 0), version);
            client.step("partition", fetch(client, version, topic, 3, 0), version);
            client.step("partition -1", fetch(client, version, topic, -1, 0), version);
            client.step("invalid topic", fetch(client, version, "a/b", 0, 0), version);
            client.step("known and unknown", fetch(fetchTopic(client, version, topic, at(0, 0), at(5, 0)),
                    fetchTopic(client, version, client.name("none"), at(0, 0))), version);
        }
    }

    @Scenario("topic ids that do not exist")
    void unknownId(ScenarioClient client) {
        String topic = filled(client, 1);
        for (int version = 13; version <= LATEST; version++) {
            var request = fetch(client, version, topic, 0, 0);
            request.topics().getFirst().setTopicId(new Uuid(3, 4));
            client.step("unknown", request, version);
            var z = fetch(client, version, topic, 0, 0);
            z.topics().getFirst().setTopicId(Uuid.ZERO_UUID);
            client.step("zero", z, version);
            var two = fetch(client, version, topic, 0, 0);
            two.topics().add(new FetchTopic().setTopicId(new Uuid(3, 4)).setPartitions(List.of(at(0, 0))));
            client.step("known and unknown", two, version);
            client.step("known, unknown partition", fetch(client, version, topic, 8, 0), version);
        }
    }

    @Scenario("no topics, without a session")
    void noTopics(ScenarioClient client) {
        for (int version : new int[] {4, 7, 12, LATEST}) client.step("none", fetch(), version);
    }

    @Scenario("a session: created, reused, extended, reduced, closed")
    void session(ScenarioClient client) {
        String topic = client.topic("a", 2);
        String second = client.topic("b", 1);
        client.write(topic, 0, TestBatch.of("x").build());
        for (int version : new int[] {7, 12, LATEST}) {
            int id = client.step("made",
                    fetch(fetchTopic(client, version, topic, at(0, 0), at(1, 0))).setSessionEpoch(0), version)
                    .as(FetchResponseData.class).sessionId();
            client.step("nothing is new for partition 1", fetch().setSessionId(id).setSessionEpoch(1),
                    version);
            client.step("moved past the end",
                    fetch(fetchTopic(client, version, topic, at(0, 100))).setSessionId(id).setSessionEpoch(2),
                    version);
            client.step("moved back to the end",
                    fetch(fetchTopic(client, version, topic,
                            at(0, client.send(listOffsets(-1, topic, 0), 7).as(ListOffsetsResponseData.class)
                                    .topics().getFirst().partitions().getFirst().offset())))
                            .setSessionId(id).setSessionEpoch(3),
                    version);
            client.step("nothing new at all", fetch().setSessionId(id).setSessionEpoch(4), version);
            client.write(topic, 0, TestBatch.of("more").build());
            client.step("what is new", fetch().setSessionId(id).setSessionEpoch(5), version);
            client.step("another topic added",
                    fetch(fetchTopic(client, version, second, at(0, 0))).setSessionId(id).setSessionEpoch(6),
                    version);
            var f = new ForgottenTopic().setPartitions(ints(0));
            if (version >= 13)
                f.setTopicId(client.id(topic));
            else
                f.setTopic(topic);
            client.step("forgotten",
                    fetch().setForgottenTopicsData(List.of(f)).setSessionId(id).setSessionEpoch(7), version);
            client.step("closed", fetch().setSessionId(id).setSessionEpoch(-1), version);
            client.step("after the close", fetch().setSessionId(id).setSessionEpoch(8), version);
        }
    }

    @Scenario("a session is continued on a second connection, and then begun again there")
    void sessionOnSecondConnection(ScenarioClient client) {
        var full = fetch(client, LATEST, filled(client, 0), 0, 0).setSessionEpoch(0);
        int id = client.step("begun", full, LATEST).as(FetchResponseData.class).sessionId();
        FrameConnection second = client.connect();
        client.record("continued", second.call(fetch().setSessionId(id).setSessionEpoch(1), LATEST));
        client.record("begun again", second.call(full.setSessionId(id), LATEST));
    }

    @Scenario("session ids and epochs that are wrong")
    void sessionErrors(ScenarioClient client) {
        String topic = filled(client, 1);
        for (int version : new int[] {7, 12, LATEST}) {
            client.step("no such session",
                    fetch(client, version, topic, 0, 0).setSessionId(123456).setSessionEpoch(1), version);
            int id = client.send(fetch(client, version, topic, 0, 0).setSessionEpoch(0), version)
                    .as(FetchResponseData.class).sessionId();
            client.step("epoch too high", fetch().setSessionId(id).setSessionEpoch(5), version);
            client.step("epoch right", fetch().setSessionId(id).setSessionEpoch(1), version);
            client.step("epoch again", fetch().setSessionId(id).setSessionEpoch(1), version);
            client.step("negative epoch", fetch().setSessionId(id).setSessionEpoch(-7), version);
            client.step("epoch 0 with the id: a new session",
                    fetch(client, version, topic, 0, 0).setSessionId(id).setSessionEpoch(0), version);
            client.step("the old one", fetch().setSessionId(id).setSessionEpoch(2), version);
            client.step("closing one that does not exist", fetch().setSessionId(654321).setSessionEpoch(-1),
                    version);
            client.step("epoch 1 with session 0",
                    fetch(client, version, topic, 0, 0).setSessionId(0).setSessionEpoch(1), version);
        }
    }

    @Scenario("a session over a partition that does not exist")
    void sessionUnknownPartition(ScenarioClient client) {
        String topic = filled(client, 1);
        for (int version : new int[] {12, LATEST}) {
            int id = client.step("made",
                    fetch(fetchTopic(client, version, topic, at(0, 1), at(4, 0))).setSessionEpoch(0), version)
                    .as(FetchResponseData.class).sessionId();
            client.step("the error is repeated", fetch().setSessionId(id).setSessionEpoch(1), version);
        }
    }

    @Scenario("limits of bytes: the first batch always comes whole")
    void maxBytes(ScenarioClient client) {
        String topic = client.topic("a", 2);
        for (int i = 0; i < 4; i++) {
            client.write(topic, 0, TestBatch.of("p0 " + i + "x".repeat(100)).build());
            client.write(topic, 1, TestBatch.of("p1 " + i + "x".repeat(100)).build());
        }
        for (int version : new int[] {4, 12, LATEST}) {
            client.step("partition limit 1",
                    fetch(fetchTopic(client, version, topic, at(0, 0).setPartitionMaxBytes(1))), version);
            client.step("partition limit 0",
                    fetch(fetchTopic(client, version, topic, at(0, 0).setPartitionMaxBytes(0))), version);
            client.step("limit 1, two partitions",
                    fetch(fetchTopic(client, version, topic, at(0, 0), at(1, 0))).setMaxBytes(1), version);
            client.step("limit 0", fetch(client, version, topic, 0, 0).setMaxBytes(0), version);
            client.step("partition limit of two batches",
                    fetch(fetchTopic(client, version, topic, at(0, 0).setPartitionMaxBytes(2 * 177))),
                    version);
            client.step("partition limit of one and a half",
                    fetch(fetchTopic(client, version, topic, at(0, 0).setPartitionMaxBytes(177 + 90))),
                    version);
            client.step("limit of three, two partitions",
                    fetch(fetchTopic(client, version, topic, at(0, 0), at(1, 0))).setMaxBytes(3 * 177),
                    version);
        }
    }

    @Scenario("waiting: for as long as asked when there is too little, not when there is enough")
    void waiting(ScenarioClient client) {
        String topic = filled(client, 1);
        long startNanos = System.nanoTime();
        client.step("at the end, one byte",
                fetch(client, LATEST, topic, 0, 1).setMinBytes(1).setMaxWaitMs(600), LATEST);
        long ms = (System.nanoTime() - startNanos) / 1_000_000;
        client.note("waited", ms >= 550 && ms < 3000);
        startNanos = System.nanoTime();
        client.step("enough", fetch(client, LATEST, topic, 0, 0).setMinBytes(1).setMaxWaitMs(5000), LATEST);
        client.note("at once", (System.nanoTime() - startNanos) / 1_000_000 < 2000);
        startNanos = System.nanoTime();
        client.step("too little", fetch(client, LATEST, topic, 0, 0).setMinBytes(5000).setMaxWaitMs(600),
                LATEST);
        ms = (System.nanoTime() - startNanos) / 1_000_000;
        client.note("waited too", ms >= 550 && ms < 3000);
        startNanos = System.nanoTime();
        client.step("an error does not wait",
                fetch(client, 12, client.name("none"), 0, 0).setMinBytes(1).setMaxWaitMs(5000), 12);
        client.note("at once again", (System.nanoTime() - startNanos) / 1_000_000 < 2000);
    }

    @Scenario("a fetch that waits, with another request behind it")
    void waitingBeforeRequest(ScenarioClient client) {
        String topic = filled(client, 0);
        FrameConnection connection = client.connect();
        long startNanos = System.nanoTime();
        int correlationId = connection
                .send(fetch(client, LATEST, topic, 0, 0).setMinBytes(1).setMaxWaitMs(10000), LATEST);
        connection.send(listOffsets(-1, topic, 0), 7);
        client.record("empty", connection.read(ApiKeys.FETCH, LATEST, correlationId));
        client.note("waited", (System.nanoTime() - startNanos) / 1_000_000 >= 9000);
    }

    @Scenario("a fetch that waits is answered by a write")
    void wokenByWrite(ScenarioClient client) {
        String topic = filled(client, 0);
        FrameConnection connection = client.connect();
        long startNanos = System.nanoTime();
        int correlationId = connection
                .send(fetch(client, LATEST, topic, 0, 0).setMinBytes(1).setMaxWaitMs(10000), LATEST);
        client.settle(200);
        client.write(topic, 0, TestBatch.of("awake").build());
        client.record("woken", connection.read(ApiKeys.FETCH, LATEST, correlationId));
        client.note("soon", (System.nanoTime() - startNanos) / 1_000_000 < 4000);
    }

    @Scenario("leader epochs: the right one, a future one, a negative one")
    void currentLeaderEpoch(ScenarioClient client) {
        String topic = filled(client, 2);
        for (int version : new int[] {9, 11, 12, 13, LATEST}) {
            for (int epoch : new int[] {-1, 0, 1, 100, -2}) {
                client.step("epoch " + epoch,
                        fetch(fetchTopic(client, version, topic, at(0, 0).setCurrentLeaderEpoch(epoch))),
                        version);
            }
        }
    }

    @Scenario("the last epoch fetched")
    void lastFetchedEpoch(ScenarioClient client) {
        String topic = filled(client, 2);
        for (int version : new int[] {12, 13, LATEST}) {
            for (int epoch : new int[] {-1, 0, 1, 100}) {
                client.step("epoch " + epoch,
                        fetch(fetchTopic(client, version, topic, at(0, 1).setLastFetchedEpoch(epoch))),
                        version);
                client.step("epoch " + epoch + " past the end",
                        fetch(fetchTopic(client, version, topic, at(0, 7).setLastFetchedEpoch(epoch))),
                        version);
            }
        }
    }

    @Scenario("isolation levels where there are no transactions, and one that does not exist")
    void isolation(ScenarioClient client) {
        String topic = filled(client, 2);
        for (int version : new int[] {4, 11, LATEST}) {
            for (int i : new int[] {0, 1, 2, -1})
                client.step("level " + i, fetch(client, version, topic, 0, 0).setIsolationLevel((byte) i),
                        version);
        }
    }

    @Scenario("claims to be a replica")
    void asReplica(ScenarioClient client) {
        String topic = filled(client, 1);
        for (int r : new int[] {-2, -3, 9999}) {
            client.step("replica " + r, fetch(client, 12, topic, 0, 0).setReplicaId(r), 12);
        }
        client.step("replica state 9999", fetch(client, LATEST, topic, 0, 0)
                .setReplicaState(new ReplicaState().setReplicaId(9999).setReplicaEpoch(1)), LATEST);
    }

    @Scenario("one partition asked for twice")
    void twice(ScenarioClient client) {
        String topic = filled(client, 2);
        for (int version : new int[] {4, 12, LATEST}) {
            client.step("twice", fetch(fetchTopic(client, version, topic, at(0, 0), at(0, 1))), version);
        }
    }

    @Scenario("a rack that does not exist")
    void rack(ScenarioClient client) {
        String topic = filled(client, 1);
        for (int version : new int[] {11, 12, LATEST})
            client.step("rack", fetch(client, version, topic, 0, 0).setRackId("nowhere"), version);
    }

    @Scenario("zstd batches are not given to versions that came before zstd")
    void zstdOldVersions(ScenarioClient client) {
        String topic = client.topic("a", 1);
        client.write(topic, 0, TestBatch.of("plain").build());
        client.write(topic, 0, TestBatch.of("zstd").with(CompressionType.ZSTD).build());
        for (int version : new int[] {4, 9, 10, LATEST}) {
            client.step("from the plain one", fetch(client, version, topic, 0, 0), version);
            client.step("from the zstd one", fetch(client, version, topic, 0, 1), version);
        }
        String second = client.topic("b", 1, "compression.type", "zstd");
        client.write(second, 0, TestBatch.of("made zstd by the topic").build());
        for (int version : new int[] {4, 9, 10, LATEST})
            client.step("made zstd by the topic", fetch(client, version, second, 0, 0), version);
    }
}
