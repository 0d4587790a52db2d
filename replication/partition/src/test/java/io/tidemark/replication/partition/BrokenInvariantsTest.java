package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.replication.log.LogTruncation;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.sim.BrokenInvariant;
import org.junit.jupiter.api.Test;

/** A replica whose state is changed against the rules reports a fault instead of going on. */
class BrokenInvariantsTest {
    private final OneReplica it = new OneReplica();

    @Test
    void leaderWhoseHighWatermarkHasFallenHalts() {
        it.lead(1, 1, 2);
        it.produce(ProduceRequest.ALL);
        it.followerFetches(2, 1, 1);
        assertThat(it.log.highWatermark()).isEqualTo(1);

        it.run(() -> new LogTruncation(it.log).prepareTruncation(0));
        assertFault(() -> it.partition.checkLag(false), "has lowered its high watermark from 1 to 0");
    }

    @Test
    void leaderThatIsUpdatedToAnOldPartitionEpochHalts() {
        it.lead(1, 1, 2, 3);
        Leader leader = (Leader) it.partition.role();
        PartitionRegistration old = leader.registration();
        it.lead(1, 1, 2);
        assertFault(() -> leader.update(old), "was updated to " + old);
    }

    @Test
    void leaderWhoseLogHasShrunkHalts() {
        it.lead(1, 1, 2);
        it.produce(ProduceRequest.ALL);
        it.lead(2, 1, 2);
        it.run(() -> {
            LogTruncation truncation = new LogTruncation(it.log);
            truncation.prepareTruncation(0);
            truncation.truncateTo(0);
        });
        assertFault(() -> it.partition.checkLag(false), "has lost records from before its epoch");
    }

    @Test
    void followerThatIsUpdatedToAnotherLeaderEpochHalts() {
        it.follow(2, 1);
        Follower follower = (Follower) it.partition.role();
        it.follow(2, 2);
        PartitionRegistration later = ((Follower) it.partition.role()).registration();
        assertFault(() -> follower.update(later), "was updated to " + later);
    }

    private void assertFault(Runnable action, String message) {
        assertThatThrownBy(() -> it.run(action)).isInstanceOf(BrokenInvariant.class)
                .hasMessageContaining(message);
    }
}
