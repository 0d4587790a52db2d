package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.AppendOrigin;
import java.nio.file.Path;
import org.apache.kafka.common.compress.Compression;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A producer snapshot has an open transaction, whose marker compaction has removed from the segment after it. */
class CompactedTransactionsTest {
    private static final long PRODUCER = 7;

    /** The marker has the next epoch, as with version 2 of transactions. So compaction keeps none of the batches. */
    private static final short NEXT_EPOCH = 1;

    private CompactedLog it;
    private long afterSnapshot;

    @BeforeEach
    void removeMarker() throws Exception {
        it = new CompactedLog();
        it.append(Batches.keyed(Compression.NONE, PRODUCER, 0, true, it.records("key=1")),
                AppendOrigin.CLIENT);
        it.put("first=" + "x".repeat(1_500)).put("second=" + "x".repeat(1_500));
        afterSnapshot = it.log.logEndOffset();
        end(true);
        it.put("key=2");
        for (int i = 0; i < 4; i++) {
            it.roll().compact();
            it.clock.advanceMs(CompactedLog.DELETE_RETENTION_MS + 1);
        }
    }

    private void end(boolean isCommit) {
        it.append(Batches.marker(PRODUCER, NEXT_EPOCH, it.clock.wallMs(), isCommit),
                AppendOrigin.COORDINATOR);
    }

    /** Kafka writes its recovery points once a minute, however far its cleaner has come. */
    private void recoverFromSnapshot() throws Exception {
        new AtomicFile(it.disk, Path.of("/data/recovery-point-offset-checkpoint"))
                .write("0\n1\nt 0 " + afterSnapshot + "\n");
        it.restart();
        it.log.advanceHighWatermark(it.log.logEndOffset());
    }

    @Test
    void aRecoveryEndsThatTransaction() throws Exception {
        recoverFromSnapshot();

        assertThat(it.log.lastStableOffset()).isEqualTo(it.log.logEndOffset());
    }

    @Test
    void theProducersNextTransactionStaysOpenAndCanBeAborted() throws Exception {
        long first = it.log.logEndOffset();
        it.append(Batches.transactional(PRODUCER, NEXT_EPOCH, 0, it.clock.wallMs(), new byte[1]),
                AppendOrigin.CLIENT);

        recoverFromSnapshot();

        assertThat(it.log.lastStableOffset()).isLessThanOrEqualTo(first);
        end(false);
        it.log.advanceHighWatermark(it.log.logEndOffset());
        assertThat(it.log.abortedTransactions(first, first + 1)).extracting(AbortedTransaction::producerId)
                .containsExactly(PRODUCER);
        assertThat(it.log.lastStableOffset()).isEqualTo(it.log.logEndOffset());
    }

    @Test
    void theReplayAfterARepairEndsItToo() {
        new LogRestoration(it.log).restoreProducers(afterSnapshot);

        assertThat(it.log.lastStableOffset()).isEqualTo(it.log.logEndOffset());
    }
}
