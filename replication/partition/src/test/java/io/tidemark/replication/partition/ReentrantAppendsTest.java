package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A writer may append its next batch from within the response to the last one, also while the leader ends. */
class ReentrantAppendsTest {
    private static final int WRITES = 3;

    private final OneReplica it = new OneReplica();
    private final List<Errors> responses = new ArrayList<>();

    @Test
    void replacedLeaderAcknowledgesNothing() {
        it.lead(1, 1, 2, 3);
        it.isLedByAnother = true;
        it.run(this::write);
        assertThat(responses).hasSize(WRITES).containsOnly(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @ParameterizedTest
    @ValueSource(ints = {OneReplica.SELF, 2})
    void endingLeaderAnswersEveryWriteAndLeavesNoneInTheLog(int nextLeader) {
        it.lead(1, 1, 2, 3);
        it.run(() -> {
            write();
            it.partition.assign(
                    new PartitionRegistration(nextLeader, 2, 2, BrokerIds.of(1, 2, 3),
                            BrokerIds.of(1, 2, 3), null));
        });
        assertThat(it.log.nextOffset()).isEqualTo(1);
        assertThat(responses).containsExactly(Errors.NONE, Errors.NOT_LEADER_OR_FOLLOWER,
                Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @ParameterizedTest
    @ValueSource(ints = {OneReplica.SELF, 2})
    void diskFailureInAResponseOfTheEndingLeaderOutlastsTheChangeOfRole(int nextLeader) {
        it.lead(1, 1, 2, 3);
        List<Boolean> wasOnline = new ArrayList<>();

        it.run(() -> {
            write(1, this::readFromFailedDisk);
            it.partition.onLeadershipChange(() -> wasOnline.add(!it.partition.isOffline()));
            it.partition.assign(new PartitionRegistration(nextLeader, 2, 2, BrokerIds.of(1, 2, 3),
                    BrokerIds.of(1, 2, 3), null));
            assertThat(it.partition.isOffline()).isTrue();
        });

        assertThat(responses).containsExactly(Errors.KAFKA_STORAGE_ERROR);
        assertThat(wasOnline).containsOnly(false);
    }

    @Test
    void replicaThatEndsInARefusalOfAWaitingWriteDoesNotFollow() {
        it.lead(1, 1, 2, 3);
        it.run(() -> write(ProduceRequest.ALL, () -> it.partition.stop(() -> {})));

        it.follow(2, 2);

        assertThat(it.partition.isOffline()).isTrue();
    }

    private void readFromFailedDisk() {
        it.log.closeFiles();
        it.disk.faults().failUnder(Path.of("/data"));
        responses.add(it.partition.fetch(new PartitionFetch(new FetchReader.Follower(2, 20, 0,
                FetchReader.Follower.ALL_VERIFIED), 0, 1, PartitionFetch.NO_EPOCH, 1 << 20), true).error());
    }

    private void write(int acks, Runnable onResponse) {
        it.partition.append(new ProduceRequest(Batches.of(it.scheduler.clock().wallMs(), new byte[10]),
                AppendOrigin.CLIENT, acks, 1_000, ProduceRequest.ANY_EPOCH, _ -> onResponse.run()));
    }

    private void write() {
        it.partition.append(new ProduceRequest(Batches.of(it.scheduler.clock().wallMs(), new byte[10]),
                AppendOrigin.CLIENT, 1, 1_000, ProduceRequest.ANY_EPOCH, result -> {
                    responses.add(result.error());
                    if (responses.size() < WRITES)
                        write();
                }));
    }
}
