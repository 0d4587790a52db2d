package io.tidemark.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Damage that the recovery after a crash finds is reported before the replica leads, and repaired with its effects. */
class RecoveredDamageTest {
    private static final long PRODUCER = 7;

    private final DamagedReplica replica = new DamagedReplica();

    /** The position of the marker that aborts a transaction. */
    private int marker;

    /** Writes an aborted transaction into the active segment. */
    @BeforeEach
    void write() {
        replica.with(20);
        replica.it.produce(1, Batches.transactional(PRODUCER, (short) 0, 0, 1, new byte[10]));
        int before = sizeOfActive();
        ByteBuffer abort = Batches.marker(PRODUCER, (short) 0, 1, false);
        replica.it
                .run(() -> replica.it.partition.append(new ProduceRequest(abort, AppendOrigin.COORDINATOR, 1,
                        1000, 1, new OneReplica.ProduceResults())));
        marker = before;
        replica.it.produce(1, Batches.of(1, new byte[10]));
        replica.copyToOther();
        replica.flush();
    }

    private int sizeOfActive() {
        return replica.files().values().stream().toList().getLast().limit();
    }

    @Test
    void aMarkerThatRecoveryCouldNotReadCountsAfterTheRepair() {
        Path active = replica.segments().getLast();
        replica.it.restart(() -> {
            try {
                replica.it.disk.flipBit(active, 8L * (marker + 70));
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
        assertThat(replica.it.isDamaged).as("it is reported before anybody can make it lead").isTrue();
        replica.it.lead(2, OneReplica.SELF);
        replica.it.passMs(100);
        assertThat(replica.it.isDamaged).isFalse();

        long end = replica.it.log.logEndOffset();
        assertThat(replica.it.log.lastStableOffset()).isEqualTo(end);
        assertThat(replica.it.log.isInTransaction(PRODUCER, (short) 0)).isFalse();
        FetchedPartition last = replica.it.call(() -> replica.it.partition.fetch(new PartitionFetch(
                new FetchReader.Consumer(true, false), end - 3, PartitionFetch.NO_EPOCH,
                PartitionFetch.NO_EPOCH,
                1 << 20), true));
        last.release();
        assertThat(last.error()).isEqualTo(Errors.NONE);
        assertThat(last.aborted()).extracting(AbortedTransaction::producerId).containsExactly(PRODUCER);
    }
}
