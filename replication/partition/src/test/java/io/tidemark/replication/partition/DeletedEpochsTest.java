package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** A follower's log ends where the leader's starts, with an epoch of which the leader has no records any more. */
class DeletedEpochsTest {
    private static final int FOLLOWER = 2;
    private static final int OLD_EPOCH = 1;
    private static final int EPOCH = 3;
    private static final long START = 2;

    private final OneReplica it = new OneReplica(LogConfig.DEFAULT, 1);

    @Test
    void aReturningFollowerDivergesBeforeTheLogStart() {
        lead(OneReplica.SELF);
        deleteAll();

        assertThat(fetch(OLD_EPOCH).diverging()).isEqualTo(new EpochEndOffset(OLD_EPOCH, START - 1));
        assertThat(it.proposed).isEmpty();

        assertThat(fetch(PartitionFetch.NO_EPOCH).isUrgent()).as("with an empty log").isFalse();
        assertThat(it.proposed).hasSize(1);
    }

    @Test
    void aMemberOfTheIsrKeepsItsLog() {
        lead(OneReplica.SELF, FOLLOWER);
        deleteAll();
        assertThat(fetch(OLD_EPOCH).isUrgent()).isFalse();
    }

    @Test
    void aFollowerThatWasComparedBeforeTheDeletionKeepsItsLog() {
        lead(OneReplica.SELF);
        assertThat(fetch(OLD_EPOCH).isUrgent()).isFalse();
        deleteAll();
        assertThat(fetch(OLD_EPOCH).isUrgent()).isFalse();
    }

    @Test
    void anEligibleFollowerKeepsItsLogAndContinuesOnceTheImageIsCurrent() {
        lead(OneReplica.SELF);
        deleteAll();
        it.eligible.add(FOLLOWER);
        assertThat(fetch(OLD_EPOCH).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);

        it.eligibleInEpoch = Objects.requireNonNull(it.partition.registration()).partitionEpoch();
        assertThat(fetch(OLD_EPOCH).isUrgent()).isFalse();
    }

    private void lead(int... isr) {
        it.lead(OLD_EPOCH, OneReplica.SELF);
        for (int i = 0; i < START; i++) it.produce(1);
        it.lead(EPOCH, isr);
    }

    private void deleteAll() {
        it.run(() -> it.partition.deleteRecords(START, 1_000, (_, _) -> {}));
        assertThat(it.log.logStartOffset()).isEqualTo(START);
    }

    private FetchedPartition fetch(int lastEpoch) {
        FetchReader reader = new FetchReader.Follower(FOLLOWER, it.registered.getOrDefault(FOLLOWER, 0L),
                START, FetchReader.Follower.ALL_VERIFIED);
        return it.call(
                () -> it.partition.fetch(new PartitionFetch(reader, START, EPOCH, lastEpoch, 100), true));
    }
}
