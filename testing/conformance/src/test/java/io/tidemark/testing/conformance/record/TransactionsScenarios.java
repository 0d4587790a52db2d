package io.tidemark.testing.conformance.record;

import static io.tidemark.testing.conformance.scenario.GroupRequests.fetchOffsets;
import static io.tidemark.testing.conformance.scenario.GroupRequests.stable;
import static io.tidemark.testing.conformance.scenario.RecordRequests.addPartitions;
import static io.tidemark.testing.conformance.scenario.RecordRequests.endTxn;
import static io.tidemark.testing.conformance.scenario.RecordRequests.fetch;
import static io.tidemark.testing.conformance.scenario.RecordRequests.listOffsets;
import static io.tidemark.testing.conformance.scenario.RecordRequests.part;
import static io.tidemark.testing.conformance.scenario.RecordRequests.produce;
import static io.tidemark.testing.conformance.scenario.TopicRequests.ints;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import io.tidemark.testing.conformance.scenario.TestBatch;
import java.util.List;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Scenarios of transactions, with partitions added explicitly and by Produce (KIP-890). */
final class TransactionsScenarios {
    static FetchRequestData committed(ScenarioClient client, String topic, long at) {
        return fetch(client, 12, topic, 0, at).setIsolationLevel((byte) 1);
    }

    static void awaitStable(ScenarioClient client, String topic, long offset) {
        client.await("stable offset " + offset,
                () -> client.send(listOffsets(-1, topic, 0).setIsolationLevel((byte) 1), 7)
                        .as(ListOffsetsResponseData.class).topics().getFirst().partitions().getFirst()
                        .offset() >= offset);
    }

    static MemoryRecords txn(long producerId, int epoch, int seq, String... values) {
        return TestBatch.of(values).producer(producerId, epoch, seq).transactional().build();
    }

    private static void runTransaction(ScenarioClient client, boolean commit, int produceVersion,
            int endVersion) {
        String topic = client.topic("a" + commit + endVersion, 1);
        String id = client.transactional("t" + commit + endVersion);
        client.write(topic, 0, TestBatch.of("before").build());
        var producer = client.step("init", InitProducerIdScenarios.init(id, 60000, -1, -1), 4)
                .as(InitProducerIdResponseData.class);
        if (produceVersion < 12)
            client.step("add", addPartitions(id, producer.producerId(), producer.producerEpoch(), topic, 0),
                    3);
        client.step("produce",
                produce(client, produceVersion, -1, topic, 0,
                        txn(producer.producerId(), producer.producerEpoch(), 0, "x", "y"))
                        .setTransactionalId(id),
                produceVersion);
        client.step("open: read uncommitted", fetch(client, 12, topic, 0, 0), 12);
        client.step("open: read committed", committed(client, topic, 0), 12);
        client.step("open: stable offset", listOffsets(-1, topic, 0).setIsolationLevel((byte) 1), 7);
        client.step("open: last offset", listOffsets(-1, topic, 0), 7);
        client.step("open: describe", new DescribeTransactionsRequestData().setTransactionalIds(List.of(id)),
                0);
        client.step("open: producers", DescribeProducersScenarios.of(topic, 0), 0);
        client.step("end", endTxn(id, producer.producerId(), producer.producerEpoch(), commit), endVersion);
        awaitStable(client, topic, 4);
        client.step("closed: read uncommitted", fetch(client, 12, topic, 0, 0), 12);
        client.step("closed: read committed", committed(client, topic, 0), 12);
        client.step("closed: read committed, v4", fetch(client, 4, topic, 0, 0).setIsolationLevel((byte) 1),
                4);
        client.step("closed: producers", DescribeProducersScenarios.of(topic, 0), 0);
    }

    @Scenario("one good transaction, committed, with AddPartitionsToTxn")
    void commitClassic(ScenarioClient client) {
        runTransaction(client, true, 11, 4);
    }

    @Scenario("one good transaction, aborted, with AddPartitionsToTxn")
    void abortClassic(ScenarioClient client) {
        runTransaction(client, false, 11, 4);
    }

    @Scenario("committed, partitions added by writing, the epoch goes up at the end")
    void commitImplicit(ScenarioClient client) {
        runTransaction(client, true, 12, 5);
    }

    @Scenario("aborted, partitions added by writing, the epoch goes up at the end")
    void abortImplicit(ScenarioClient client) {
        runTransaction(client, false, 12, 5);
    }

    @Scenario("a transactional producer id, asked for again: the epoch goes up")
    void initAgain(ScenarioClient client) {
        String id = client.transactional("t");
        client.send(InitProducerIdScenarios.init(id, 60000, -1, -1), 4);
        client.each("again", ApiKeys.INIT_PRODUCER_ID,
                version -> InitProducerIdScenarios.init(id, 60000, -1, -1));
        var p = client.send(InitProducerIdScenarios.init(id, 60000, -1, -1), 4)
                .as(InitProducerIdResponseData.class);
        client.step("with id and epoch",
                InitProducerIdScenarios.init(id, 60000, p.producerId(), p.producerEpoch()), 4);
        client.step("with an old epoch", InitProducerIdScenarios.init(id, 60000, p.producerId(), 0), 4);
        client.step("with another id",
                InitProducerIdScenarios.init(id, 60000, p.producerId() + 1000, p.producerEpoch()), 4);
        client.step("with an old epoch, version 3",
                InitProducerIdScenarios.init(id, 60000, p.producerId(), 0), 3);
    }

    @Scenario("transaction timeouts at and beyond the bounds")
    void timeouts(ScenarioClient client) {
        for (int ms : new int[] {0, -1, 1, 900000, 900001, Integer.MAX_VALUE}) {
            client.step(ms + " ms", InitProducerIdScenarios.init(client.transactional("t" + ms), ms, -1, -1),
                    4);
        }
    }

    @Scenario("adding partitions: wrong producer, wrong epoch, unknown topic, unknown id")
    void addPartitionsErrors(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String id = client.transactional("t");
        String none = client.transactional("none");
        var producer = client.producerId(id);
        for (int version = 0; version <= 3; version++) {
            client.step("wrong producer",
                    addPartitions(id, producer.producerId() + 1000, producer.producerEpoch(), topic, 0),
                    version);
            client.step("future epoch",
                    addPartitions(id, producer.producerId(), producer.producerEpoch() + 1, topic, 0),
                    version);
            client.step("unknown topic", addPartitions(id, producer.producerId(), producer.producerEpoch(),
                    client.name("none"), 0), version);
            client.step("unknown partition",
                    addPartitions(id, producer.producerId(), producer.producerEpoch(), topic, 7), version);
            client.step("unknown id",
                    addPartitions(none, producer.producerId(), producer.producerEpoch(), topic, 0), version);
            client.step("empty id",
                    addPartitions("", producer.producerId(), producer.producerEpoch(), topic, 0), version);
            client.step("known and unknown",
                    addPartitions(id, producer.producerId(), producer.producerEpoch(), topic, 0, 9), version);
        }
        client.step("right", addPartitions(id, producer.producerId(), producer.producerEpoch(), topic, 0), 3);
        client.step("right again",
                addPartitions(id, producer.producerId(), producer.producerEpoch(), topic, 0), 3);
    }

    @Scenario("ending: none open, wrong epoch, wrong producer, unknown id")
    void endErrors(ScenarioClient client) {
        String id = client.transactional("t");
        String none = client.transactional("none");
        var producer = client.producerId(id);
        for (int version = 0; version <= 4; version++) {
            client.step("none open, commit",
                    endTxn(id, producer.producerId(), producer.producerEpoch(), true), version);
            client.step("none open, abort",
                    endTxn(id, producer.producerId(), producer.producerEpoch(), false), version);
            client.step("wrong epoch", endTxn(id, producer.producerId(), producer.producerEpoch() + 1, true),
                    version);
            client.step("wrong producer",
                    endTxn(id, producer.producerId() + 1000, producer.producerEpoch(), true), version);
            client.step("unknown id", endTxn(none, producer.producerId(), producer.producerEpoch(), true),
                    version);
            client.step("empty id", endTxn("", producer.producerId(), producer.producerEpoch(), true),
                    version);
        }
    }

    @Scenario("ended twice: the same way is fine, the other is not")
    void endTwice(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String id = client.transactional("t");
        var producer = client.producerId(id);
        client.step("add", addPartitions(id, producer.producerId(), producer.producerEpoch(), topic, 0), 3);
        client.step("produce",
                produce(client, 11, -1, topic, 0,
                        txn(producer.producerId(), producer.producerEpoch(), 0, "x")).setTransactionalId(id),
                11);
        client.step("commit", endTxn(id, producer.producerId(), producer.producerEpoch(), true), 4);
        awaitStable(client, topic, 2);
        client.settle(200);
        client.step("commit again", endTxn(id, producer.producerId(), producer.producerEpoch(), true), 4);
        client.step("abort", endTxn(id, producer.producerId(), producer.producerEpoch(), false), 4);
    }

    @Scenario("a new producer under the id fences the old one and aborts what it left open")
    void fencing(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String id = client.transactional("t");
        var producer = client.producerId(id);
        client.step("add", addPartitions(id, producer.producerId(), producer.producerEpoch(), topic, 0), 3);
        client.step("produce",
                produce(client, 11, -1, topic, 0,
                        txn(producer.producerId(), producer.producerEpoch(), 0, "x")).setTransactionalId(id),
                11);
        var successor = client.producerId(id);
        client.note("the same producer id", successor.producerId() == producer.producerId());
        client.note("the epoch went up", successor.producerEpoch() > producer.producerEpoch());
        awaitStable(client, topic, 2);
        client.step("the old one adds",
                addPartitions(id, producer.producerId(), producer.producerEpoch(), topic, 0), 3);
        client.step("the old one ends", endTxn(id, producer.producerId(), producer.producerEpoch(), true), 4);
        client.step("the old one ends, version 1",
                endTxn(id, producer.producerId(), producer.producerEpoch(), true), 1);
        client.step("the old one writes",
                produce(client, 11, -1, topic, 0,
                        txn(producer.producerId(), producer.producerEpoch(), 1, "y")).setTransactionalId(id),
                11);
        client.step("read committed", committed(client, topic, 0), 12);
    }

    private static TxnOffsetCommitRequestData offsets(String id, String group, long producerId, int epoch,
            int generation, String member, String topic) {
        return new TxnOffsetCommitRequestData().setTransactionalId(id).setGroupId(group)
                .setProducerId(producerId).setProducerEpoch((short) epoch)
                .setGenerationIdOrMemberEpoch(generation).setMemberId(member)
                .setTopics(List.of(new TxnOffsetCommitRequestTopic().setName(topic)
                        .setPartitions(List.of(new TxnOffsetCommitRequestPartition().setPartitionIndex(0)
                                .setCommittedOffset(77).setCommittedMetadata("tx")))));
    }

    private static AddOffsetsToTxnRequestData addOffsets(String id, long producerId, int epoch,
            String group) {
        return new AddOffsetsToTxnRequestData().setTransactionalId(id).setProducerId(producerId)
                .setProducerEpoch((short) epoch).setGroupId(group);
    }

    @Scenario("offsets in a transaction: not seen before the commit, seen after it")
    void offsetsInTransaction(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String group = client.group("g");
        String id = client.transactional("t");
        var producer = client.producerId(id);
        client.step("add the group", addOffsets(id, producer.producerId(), producer.producerEpoch(), group),
                3);
        client.step("commit offsets",
                offsets(id, group, producer.producerId(), producer.producerEpoch(), -1, "", topic), 3);
        client.step("fetch", fetchOffsets(client, 8, group, topic, 0), 8);
        client.step("fetch stable", fetchOffsets(client, 8, group, topic, 0).setRequireStable(true), 8);
        client.step("fetch stable, version 7",
                fetchOffsets(client, 7, group, topic, 0).setRequireStable(true), 7);
        client.step("end", endTxn(id, producer.producerId(), producer.producerEpoch(), true), 4);
        client.await("the offset",
                () -> client.send(fetchOffsets(client, 8, group, topic, 0).setRequireStable(true), 8)
                        .as(OffsetFetchResponseData.class).groups().getFirst().topics().getFirst()
                        .partitions().getFirst().committedOffset() == 77);
        client.step("fetch after", fetchOffsets(client, 8, group, topic, 0), 8);
    }

    @Scenario("offsets in a transaction: unknown ids, wrong generation and member, empty group")
    void offsetErrors(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String group = client.group("g");
        String id = client.transactional("t");
        String none = client.transactional("none");
        var producer = client.producerId(id);
        for (int version = 0; version <= 3; version++) {
            client.step("unknown id",
                    addOffsets(none, producer.producerId(), producer.producerEpoch(), group), version);
            client.step("wrong epoch",
                    addOffsets(id, producer.producerId(), producer.producerEpoch() + 1, group), version);
            client.step("empty group", addOffsets(id, producer.producerId(), producer.producerEpoch(), ""),
                    version);
        }
        client.send(addOffsets(id, producer.producerId(), producer.producerEpoch(), group), 3);
        var member = stable(client, group);
        for (int version = 3; version <= 4; version++) {
            client.step("wrong generation", offsets(id, group, producer.producerId(),
                    producer.producerEpoch(), member.generationId() + 4, member.memberId(), topic), version);
            client.step("unknown member", offsets(id, group, producer.producerId(), producer.producerEpoch(),
                    member.generationId(), "test-none", topic), version);
            client.step("empty group",
                    offsets(id, "", producer.producerId(), producer.producerEpoch(), -1, "", topic), version);
            client.step("unknown topic", offsets(id, group, producer.producerId(), producer.producerEpoch(),
                    member.generationId(), member.memberId(), client.name("none")), version);
        }
    }

    @Scenario("transactions described and listed")
    void describeAndList(ScenarioClient client) {
        String topic = client.topic("a", 2);
        String id = client.transactional("t");
        String none = client.transactional("none");
        client.step("unknown", new DescribeTransactionsRequestData().setTransactionalIds(List.of(none)), 0);
        client.step("empty id", new DescribeTransactionsRequestData().setTransactionalIds(List.of("")), 0);
        client.step("none", new DescribeTransactionsRequestData(), 0);
        var producer = client.producerId(id);
        client.step("no transaction yet",
                new DescribeTransactionsRequestData().setTransactionalIds(List.of(id)), 0);
        client.send(addPartitions(id, producer.producerId(), producer.producerEpoch(), topic, 0, 1), 3);
        client.step("open, with an unknown one",
                new DescribeTransactionsRequestData().setTransactionalIds(List.of(id, none)), 0);
        for (int version = 0; version <= ApiKeys.LIST_TRANSACTIONS.latestVersion(false); version++) {
            client.step("by producer",
                    new ListTransactionsRequestData().setProducerIdFilters(List.of(producer.producerId())),
                    version);
            client.step("by producer and state", new ListTransactionsRequestData()
                    .setProducerIdFilters(List.of(producer.producerId())).setStateFilters(List.of("Ongoing")),
                    version);
            client.step("by producer and another state", new ListTransactionsRequestData()
                    .setProducerIdFilters(List.of(producer.producerId())).setStateFilters(List.of("Empty")),
                    version);
            client.step("by a state that does not exist",
                    new ListTransactionsRequestData().setProducerIdFilters(List.of(producer.producerId()))
                            .setStateFilters(List.of("Nonsense")),
                    version);
            if (version >= 1)
                client.step("by age", new ListTransactionsRequestData()
                        .setProducerIdFilters(List.of(producer.producerId())).setDurationFilter(3_600_000),
                        version);
            if (version >= 2)
                client.step("by pattern",
                        new ListTransactionsRequestData().setTransactionalIdPattern(id + ".*"), version);
            if (version >= 2)
                client.step("by a broken pattern",
                        new ListTransactionsRequestData().setTransactionalIdPattern("["), version);
        }
        client.send(endTxn(id, producer.producerId(), producer.producerEpoch(), false), 4);
    }

    @Scenario("several producers at once: what read committed gives, with aborted ones listed")
    void interleaved(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String x = client.transactional("x");
        String y = client.transactional("y");
        var first = client.producerId(x);
        var second = client.producerId(y);
        client.send(addPartitions(x, first.producerId(), first.producerEpoch(), topic, 0), 3);
        client.send(addPartitions(y, second.producerId(), second.producerEpoch(), topic, 0), 3);
        client.step("x writes",
                produce(client, 11, -1, topic, 0, txn(first.producerId(), first.producerEpoch(), 0, "x1"))
                        .setTransactionalId(x),
                11);
        client.step("y writes",
                produce(client, 11, -1, topic, 0, txn(second.producerId(), second.producerEpoch(), 0, "y1"))
                        .setTransactionalId(y),
                11);
        client.write(topic, 0, TestBatch.of("plain").build());
        client.step("x writes more",
                produce(client, 11, -1, topic, 0, txn(first.producerId(), first.producerEpoch(), 1, "x2"))
                        .setTransactionalId(x),
                11);
        client.step("y commits", endTxn(y, second.producerId(), second.producerEpoch(), true), 4);
        client.settle(300);
        client.step("x still open", committed(client, topic, 0), 12);
        client.step("x aborts", endTxn(x, first.producerId(), first.producerEpoch(), false), 4);
        awaitStable(client, topic, 6);
        client.step("both ended", committed(client, topic, 0), 12);
        client.step("from the middle", committed(client, topic, 2), 12);
        client.step("from the last", committed(client, topic, 4), 12);
        client.step("largest timestamp", listOffsets(-3, topic, 0).setIsolationLevel((byte) 1), 7);
    }

    @Scenario("partitions added for several transactions at once, as brokers do")
    void batchedAdd(ScenarioClient client) {
        String topic = client.topic("a", 1);
        String id = client.transactional("t");
        String none = client.transactional("none");
        var producer = client.producerId(id);
        for (int version = 4; version <= 5; version++) {
            for (boolean verify : new boolean[] {true, false}) {
                var request = new AddPartitionsToTxnRequestData();
                for (String x : new String[] {id, none}) {
                    var topics = new AddPartitionsToTxnTopicCollection();
                    topics.mustAdd(new AddPartitionsToTxnTopic().setName(topic).setPartitions(ints(0)));
                    request.transactions()
                            .mustAdd(new AddPartitionsToTxnTransaction().setTransactionalId(x)
                                    .setProducerId(producer.producerId())
                                    .setProducerEpoch(producer.producerEpoch()).setVerifyOnly(verify)
                                    .setTopics(topics));
                }
                client.step(verify ? "verified" : "added", request, version);
            }
        }
        client.step("verified now",
                addPartitions(id, producer.producerId(), producer.producerEpoch(), topic, 0), 3);
        client.send(endTxn(id, producer.producerId(), producer.producerEpoch(), false), 4);
    }

    @Scenario("records under implicit partitions: several partitions, wrong epoch, wrong producer, no transactional id")
    void implicitErrors(ScenarioClient client) {
        String topic = client.topic("a", 2);
        String id = client.transactional("t");
        var producer = client.producerId(id);
        long producerId = producer.producerId();
        int epoch = producer.producerEpoch();
        client.step("future epoch",
                produce(client, 12, -1, topic, 0, txn(producerId, epoch + 1, 0, "x")).setTransactionalId(id),
                12);
        client.step("another producer",
                produce(client, 12, -1, topic, 0, txn(producerId + 1000, epoch, 0, "x"))
                        .setTransactionalId(id),
                12);
        client.step("two partitions", produce(client, 12, -1, topic, part(0, txn(producerId, epoch, 0, "x")),
                part(1, txn(producerId, epoch, 0, "y"))).setTransactionalId(id), 12);
        client.step("a gap in the sequence",
                produce(client, 12, -1, topic, 0, txn(producerId, epoch, 7, "x")).setTransactionalId(id), 12);
        client.step("repeated",
                produce(client, 12, -1, topic, 0, txn(producerId, epoch, 0, "x")).setTransactionalId(id), 12);
        client.step("a plain batch of the producer",
                produce(client, 12, -1, topic, 0, TestBatch.of("p").producer(producerId, epoch, 1).build()),
                12);
        client.step("commit", endTxn(id, producerId, epoch, true), 5);
        awaitStable(client, topic, 2);
        client.step("read committed", committed(client, topic, 0), 12);
    }
}
