package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.TieredReplica.CONFIG;
import static io.tidemark.replication.tier.TieredReplica.LOCAL;
import static io.tidemark.replication.tier.TieredReplica.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.LogConfig.BacklogLimit;
import io.tidemark.replication.log.LogConfig.CopyLag;
import io.tidemark.replication.log.LogConfig.Tiering;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.space.DiskSpace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** A leader whose store fails. */
class StoreTroubleTest {
    private final TieredReplica replica = new TieredReplica(CONFIG);
    private final OneReplica it = replica.it;

    @Test
    void aStoreThatFailsEveryThirdRequestGetsEverythingAndKeepsNoRemains() throws IOException {
        replica.lead(1);
        replica.faulty.failOneIn(3);
        replica.write(100);
        it.passMs(6 * 3_600_000);
        assertThat(replica.status().pendingBytes()).isZero();
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 100));
        replica.assertNothingIsLeftOver();
    }

    @Test
    void theStatusNamesTheCauseUntilTheStoreIsBack() {
        replica.lead(1);
        replica.faulty.takeDown();
        replica.write(100);
        it.passMs(300_000);
        assertThat(replica.status().problem()).contains("simulated fault");
        assertThat(replica.status().pendingBytes()).isGreaterThan(10_000);
        assertThat(replica.faulty.failures()).as("it backs off").isLessThan(20);
        replica.faulty.heal();
        it.passMs(70_000);
        assertThat(replica.status().problem()).isNull();
        assertThat(replica.status().pendingBytes()).isZero();
    }

    /** Writes 50 records while the store works, and 150 while it is away; a tenth of the disk has room for 120. */
    private void fillBacklog(boolean deletes) throws IOException {
        it.disk.faults().limitBytes(TieredReplica.DIRECTORIES.getFirst(), 200_000);
        DiskSpace space = it.store.directories().getFirst().space();
        space.reserve(0);
        space.look(0);
        replica.reconfigure(CONFIG
                .with(new Tiering(true, LOCAL, true, false, CopyLag.NONE, new BacklogLimit(10, deletes))));
        replica.lead(1);
        replica.write(50);
        replica.settle();
        replica.faulty.takeDown();
        replica.write(100);
        it.passMs(70_000);
        assertThat(it.log.logStartOffset()).isLessThan(50);
        replica.write(50);
        it.passMs(70_000);
    }

    @Test
    void beyondItsShareOfTheDiskTheLeaderRefusesRecordsUntilTheStoreIsBack() throws IOException {
        fillBacklog(false);
        assertThat(it.produce(1).results).singleElement().satisfies(result -> {
            assertThat(result.error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
            assertThat(result.message()).contains("remote.log.backlog.max.disk.percent");
        });
        replica.faulty.heal();
        it.passMs(70_000);
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 201));
    }

    @Test
    void orItDeletesTheBacklogAndReadersSkipIt() throws IOException {
        fillBacklog(true);
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
        assertThat(it.log.sizeInBytes()).isLessThan(4_000);
        long stored = replica.remote().endOffset();
        List<Long> kept = new ArrayList<>(range(0, stored));
        kept.addAll(range(it.log.logStartOffset(), 201));
        assertThat(replica.offsetsFrom(kept.get((int) stored))).isNotEmpty();
        replica.faulty.heal();
        it.passMs(70_000);
        assertThat(replica.offsetsFrom(0)).isEqualTo(kept);
    }

    @Test
    void aDamagedSegmentIsNotCopied() throws IOException {
        replica.lead(1);
        replica.faulty.takeDown();
        replica.write(100);
        replica.settle();
        it.disk.flipBit(it.log.directory().resolve("00000000000000000000.log"), 8 * 300);
        replica.faulty.heal();
        it.passMs(70_000);
        assertThat(replica.remote().isEmpty()).isTrue();
        assertThat(it.log.logStartOffset()).isZero();
        assertThat(replica.status().problem()).contains("checksum");
    }
}
