package io.tidemark.broker.group.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.consumer.ConsumerHeartbeat;
import io.tidemark.broker.net.Waits;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.budget.StateKind;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TxnOffsetCommitApiTest {
    private static final int PRODUCER = 4_000;

    @TempDir
    private Path root;
    private final TestGroups groups = new TestGroups();
    private TestBroker broker;
    private Uuid topicId;

    @BeforeEach
    void start() throws Exception {
        broker = new TestBroker(root, groups, "num.shards=2");
        topicId = broker.topic("t", 1);
        broker.topic(Topic.GROUP_METADATA_TOPIC_NAME, 1);
        Waits.until("the coordinator serves", () -> end(false) == Errors.NONE);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private Errors end(boolean isCommit) {
        CompletableFuture<Errors> outcome = new CompletableFuture<>();
        groups.coordinators().endTransaction(0,
                new TransactionEnd(PRODUCER, (short) 0, isCommit, 0, (short) 1),
                outcome::complete);
        return outcome.join();
    }

    private TxnOffsetCommitRequestData request(String group, Uuid id, int partition) {
        return new TxnOffsetCommitRequestData().setTransactionalId("tx").setGroupId(group)
                .setProducerId(PRODUCER)
                .setTopics(List.of(new TxnOffsetCommitRequestTopic().setName("t").setTopicId(id)
                        .setPartitions(List.of(new TxnOffsetCommitRequestPartition()
                                .setPartitionIndex(partition).setCommittedOffset(77)
                                .setCommittedMetadata("tx")))));
    }

    private Errors commit(int version, TxnOffsetCommitRequestData request) throws Exception {
        TxnOffsetCommitResponseData response = broker.sendAndReceive(ApiKeys.TXN_OFFSET_COMMIT, version,
                request);
        assertThat(response.topics()).hasSize(1);
        assertThat(response.topics().getFirst().topicId())
                .isEqualTo(version < 6 ? Uuid.ZERO_UUID : request.topics().getFirst().topicId());
        return Errors.forCode(response.topics().getFirst().partitions().getFirst().errorCode());
    }

    private String fetch(String group, boolean isStable) throws Exception {
        OffsetFetchResponseData response = broker.sendAndReceive(ApiKeys.OFFSET_FETCH, 8,
                new OffsetFetchRequestData().setRequireStable(isStable)
                        .setGroups(List.of(new OffsetFetchRequestGroup().setGroupId(group)
                                .setTopics(List.of(new OffsetFetchRequestTopics().setName("t")
                                        .setPartitionIndexes(List.of(0)))))));
        OffsetFetchResponsePartitions partition = response.groups().getFirst().topics().getFirst()
                .partitions()
                .getFirst();
        return Errors.forCode(partition.errorCode()) + " " + partition.committedOffset()
                + partition.metadata();
    }

    @Test
    void offsetIsVisibleAfterTheCommit() throws Exception {
        for (int version = 0; version <= 6; version++) {
            String group = "g" + version;
            assertThat(commit(version, request(group, topicId, 0))).isEqualTo(Errors.NONE);
            assertThat(fetch(group, false)).isEqualTo("NONE -1");
            assertThat(fetch(group, true)).isEqualTo("UNSTABLE_OFFSET_COMMIT -1");
            assertThat(end(true)).isEqualTo(Errors.NONE);
            assertThat(fetch(group, true)).isEqualTo("NONE 77tx");
        }
    }

    @Test
    void aFullBudgetAbortsTheTransactionOfClientsThatKnowHow() throws Exception {
        MemoryBudget budget = broker.budget(StateKind.OFFSETS);
        budget.add(budget.limitBytes());
        for (int version = 0; version <= 6; version++)
            assertThat(commit(version, request("g", topicId, 0))).isEqualTo(
                    version < 4 ? Errors.INVALID_COMMIT_OFFSET_SIZE : Errors.TRANSACTION_ABORTABLE);
    }

    /** Expects the errors of Kafka 4.3, and those of later versions. */
    @Test
    void invalidRequestIsRefused() throws Exception {
        for (int version = 3; version <= 6; version++) {
            assertThat(commit(version, request("", topicId, 0))).isEqualTo(Errors.INVALID_GROUP_ID);
            assertThat(commit(version, request("g", topicId, 9)))
                    .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
            assertThat(commit(version, request("g", topicId, 0).setGenerationIdOrMemberEpoch(4)))
                    .isEqualTo(version < 6 ? Errors.ILLEGAL_GENERATION : Errors.GROUP_ID_NOT_FOUND);
            assertThat(commit(version, request("g", topicId, 0).setProducerId(-1)))
                    .isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
        }
        assertThat(commit(6, request("g", new Uuid(9, 9), 0))).isEqualTo(Errors.UNKNOWN_TOPIC_ID);
        assertThat(fetch("g", true)).isEqualTo("NONE -1");
    }

    @Test
    void olderVersionsGetNoErrorsAboutMemberEpochs() throws Exception {
        ConsumerGroupHeartbeatRequestData joining = new ConsumerGroupHeartbeatRequestData().setGroupId("g")
                .setMemberId("m")
                .setRebalanceTimeoutMs(60_000).setSubscribedTopicNames(List.of("t"))
                .setTopicPartitions(List.of());
        CompletableFuture<ConsumerGroupHeartbeatResponseData> joined = new CompletableFuture<>();
        groups.coordinators().<ConsumerGroupHeartbeatResponseData>submit(
                "g", (machine, step, done) -> machine.consumers().heartbeat(
                        new ConsumerHeartbeat(new GroupClient("client", "/host", (short) 1), joining,
                                CompletableFuture::completedFuture, done),
                        step),
                error -> new ConsumerGroupHeartbeatResponseData().setErrorCode(error.code()),
                joined::complete);
        int stale = joined.join().memberEpoch() - 1;

        for (int version = 3; version <= 6; version++)
            assertThat(commit(version,
                    request("g", topicId, 0).setMemberId("m").setGenerationIdOrMemberEpoch(stale)))
                    .isEqualTo(version < 6 ? Errors.ILLEGAL_GENERATION : Errors.STALE_MEMBER_EPOCH);
        for (int version = 2; version <= 9; version++) {
            OffsetCommitResponseData response = broker.sendAndReceive(ApiKeys.OFFSET_COMMIT, version,
                    new OffsetCommitRequestData().setGroupId("g").setMemberId("m")
                            .setGenerationIdOrMemberEpoch(stale)
                            .setTopics(List.of(new OffsetCommitRequestTopic().setName("t")
                                    .setPartitions(List.of(new OffsetCommitRequestPartition())))));
            assertThat(Errors.forCode(response.topics().getFirst().partitions().getFirst().errorCode()))
                    .isEqualTo(version < 9 ? Errors.UNSUPPORTED_VERSION : Errors.STALE_MEMBER_EPOCH);
        }
    }

    @Test
    void errorsOfTheVerificationAreTranslatedForTheClient() throws Exception {
        assertThat(commitWithVerificationError(Errors.CONCURRENT_TRANSACTIONS, 4))
                .isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(commitWithVerificationError(Errors.CONCURRENT_TRANSACTIONS, 5))
                .isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        assertThat(commitWithVerificationError(Errors.TRANSACTION_ABORTABLE, 3))
                .isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(commitWithVerificationError(Errors.TRANSACTION_ABORTABLE, 4))
                .isEqualTo(Errors.TRANSACTION_ABORTABLE);
        assertThat(commitWithVerificationError(Errors.NOT_LEADER_OR_FOLLOWER, 5))
                .isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(commitWithVerificationError(Errors.NOT_COORDINATOR, 5))
                .isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(commitWithVerificationError(Errors.PRODUCER_FENCED, 5))
                .isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(fetch("g", true)).isEqualTo("NONE -1");
    }

    private Errors commitWithVerificationError(Errors verificationError, int version) throws Exception {
        groups.verificationResult.set(verificationError);
        return commit(version, request("g", topicId, 0));
    }
}
