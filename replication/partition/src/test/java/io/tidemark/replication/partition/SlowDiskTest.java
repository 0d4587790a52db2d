package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.disk.DirectoryWrites;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.flow.WaitCause;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.OneReplica.ProduceResults;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.replica.DiskTurns;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.replication.request.ProduceRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SlowDiskTest implements DirectoryWrites {
    private static final int BATCH_BYTES = 200_000;

    private final OneReplica it = new OneReplica(LogConfig.DEFAULT, 1);
    private double bytesPerMs = Double.POSITIVE_INFINITY;
    private long stalledMs;
    private boolean isOverfull;

    @Override
    public long stalledMs() {
        return stalledMs;
    }

    @Override
    public boolean isOverfull() {
        return isOverfull;
    }

    @Override
    public double bytesPerMs() {
        return bytesPerMs;
    }

    @BeforeEach
    void lead() {
        it.store.directories().getFirst().paceBy(this);
        it.lead(1, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, ProduceRequest.ALL})
    void writeThatTheDiskDoesNotTakeInTimeIsDroppedAndCountedUnderItsCause(int acks) {
        bytesPerMs = 0;
        TestWrite write = new TestWrite(it.partition, acks, BATCH_BYTES);
        write.deadlineMs = it.nowMs() + 1_000;
        write.admit(it);
        it.passMs(1_100);
        assertThat(write.isDropped).isTrue();
        assertThat(it.call(it.partition::backpressure).heldMsByCause())
                .isEqualTo(Map.of(WaitCause.DISK, 1_000L));
    }

    private TestWrite writeOf(String writer, Partition partition, int acks, int bytes) {
        TestWrite write = new TestWrite(partition, acks, bytes);
        write.writer = writer;
        return write.admit(it);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, ProduceRequest.ALL})
    void heavyWriterKeepsTheDisksRateAndALightOneDoesNotWait(int acks) {
        bytesPerMs = 1_000;
        for (int i = 0; i < 14; i++)
            new TestWrite(it.partition, acks, BATCH_BYTES).admit(it);
        it.passMs(2_000);
        assertThat(it.log.logEndOffset()).isBetween(11L, 12L);
        assertThat(writeOf("shop", it.partition, acks, 100).hasProceeded).isTrue();

        bytesPerMs = Double.POSITIVE_INFINITY;
        it.passMs(DiskTurns.MAX_DELAY_MS);
        assertThat(it.log.logEndOffset()).isEqualTo(14 + 1);
    }

    @Test
    void connectionsGetEqualRatesHoweverManyPartitionsTheyWriteTo() {
        bytesPerMs = 1_000;
        List<Partition> wide = IntStream.range(0, 40)
                .mapToObj(each -> it.open(new TopicIdPartition(new Uuid(7, each), 0, "wide" + each)))
                .toList();
        for (Partition each : wide) {
            it.run(() -> each
                    .assign(new PartitionRegistration(1, 1, 1, BrokerIds.of(1), BrokerIds.of(1), null)));
            writeOf("wide", each, 1, BATCH_BYTES);
            writeOf("narrow", it.partition, 1, BATCH_BYTES);
        }
        it.passMs(4_000);
        assertThat(it.log.logEndOffset()).isBetween(21L, 22L);
        assertThat(wide.stream().mapToLong(each -> each.log().logEndOffset()).sum()).isBetween(21L, 22L);
    }

    @ParameterizedTest
    @CsvSource({"1, false, true", "1, true, false", "2, false, false"})
    void followersThatNoWriterWaitsForShareOneRate(int minInsync, boolean isInSync,
            boolean isDelayedByTheOther) {
        OneReplica broker = new OneReplica(LogConfig.DEFAULT, minInsync);
        broker.store.directories().getFirst().paceBy(this);
        bytesPerMs = 1_000;
        Partition other = broker.open(new TopicIdPartition(new Uuid(7, 7), 0, "other"));
        PartitionRegistration following = new PartitionRegistration(2, 2, 2, BrokerIds.of(1, 2, 3),
                isInSync ? BrokerIds.of(1, 2) : BrokerIds.of(2), null);
        broker.run(() -> List.of(broker.partition, other).forEach(each -> each.assign(following)));

        ReplicaFetching copying = broker.partition.fetching();
        broker.run(() -> copying.fetched(Objects.requireNonNull(copying.nextFetch()),
                new LeaderResponse(Errors.NONE, 1, 0, null, Batches.of(0, new byte[3 * BATCH_BYTES]))));

        assertThat(broker.call(copying::throttledMs)).isPositive();
        assertThat(broker.call(other.fetching()::throttledMs) > 0).isEqualTo(isDelayedByTheOther);
    }

    @Test
    void followersOfATopicShareTwiceAClientsRate() {
        bytesPerMs = 1_000;
        List<ReplicaFetching> followers = IntStream.range(0, 10).mapToObj(this::followPartition).toList();
        for (ReplicaFetching each : followers) {
            it.run(() -> each.fetched(Objects.requireNonNull(each.nextFetch()),
                    new LeaderResponse(Errors.NONE, 1, 0, null, Batches.of(0, new byte[BATCH_BYTES]))));
        }
        it.passMs(700);
        assertThat(followers).allMatch(each -> it.call(each::throttledMs) > 0);
        it.passMs(50);
        assertThat(followers).allMatch(each -> it.call(each::throttledMs) == 0);
    }

    private ReplicaFetching followPartition(int number) {
        Partition replica = it.open(new TopicIdPartition(new Uuid(7, 7), number, "wide"));
        it.run(() -> replica
                .assign(new PartitionRegistration(2, 2, 2, BrokerIds.of(1, 2), BrokerIds.of(1, 2), null)));
        return replica.fetching();
    }

    @Test
    void aCoordinatorDoesNotWaitAtTheGateButIsRefusedOnceTheMemoryIsOverfull() {
        bytesPerMs = 0;
        assertThat(appendAsCoordinator().error()).isEqualTo(Errors.NONE);
        isOverfull = true;
        assertThat(appendAsCoordinator().error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(it.log.logEndOffset()).isOne();
    }

    private ProduceResults appendAsCoordinator() {
        ProduceResults results = new ProduceResults();
        it.run(() -> it.partition
                .append(new ProduceRequest(Batches.of(0, new byte[10]), AppendOrigin.COORDINATOR,
                        ProduceRequest.ALL, 1_000, ProduceRequest.ANY_EPOCH, results)));
        return results;
    }

    @Test
    void atTheLimitAWriteWaitsUntilAnotherReplicaLeads() {
        bytesPerMs = 0;
        TestWrite write = new TestWrite(it.partition, 1, 100).admit(it);
        it.passMs(20_000);
        assertThat(write.hasProceeded).isFalse();
        it.follow(2, 2);
        it.passMs(DiskTurns.MAX_DELAY_MS);
        assertThat(write.results.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, ProduceRequest.ALL})
    void leaderAcknowledgesNothingOnceItsNodeKnowsItsSuccessor(int acks) {
        it.isLedByAnother = true;
        assertThat(it.produce(acks).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    /** Old versions of librdkafka send no leader epoch, so only an error makes them look for the new leader. */
    @Test
    void formerLeaderSendsConsumersAwayWhileItsDiskHangs() {
        stalledMs = STALLED_AFTER_MS;
        assertThat(it.consumerFetches(0, false).error()).isEqualTo(Errors.NONE);
        it.follow(2, 2);
        assertThat(it.consumerFetches(0, false).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        stalledMs = 0;
        assertThat(it.consumerFetches(0, false).error()).isEqualTo(Errors.NONE);
    }
}
