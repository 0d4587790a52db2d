package io.tidemark.broker.transaction;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.FeatureKeys;
import io.tidemark.common.config.key.InternalTopicKeys;
import io.tidemark.common.config.key.KeyTable;
import java.util.List;

/** The keys for transactions. */
public final class TransactionKeys implements FeatureKeys {
    private static final KeyTable TABLE = KeyTable.ofNode("Transactions");

    static {
        TABLE.include(InternalTopicKeys.TRANSACTION_STATE_LOG_NUM_PARTITIONS,
                InternalTopicKeys.TRANSACTION_STATE_LOG_REPLICATION_FACTOR,
                InternalTopicKeys.TRANSACTION_STATE_LOG_MIN_ISR);
    }

    public static final ConfigKey<Integer> TRANSACTION_STATE_LOG_SEGMENT_BYTES = TABLE
            .bytes("transaction.state.log.segment.bytes", 104_857_600)
            .atLeast(1).served().doc("The size of a segment of that topic.");
    public static final ConfigKey<Integer> TRANSACTION_STATE_LOG_LOAD_BUFFER_SIZE = TABLE
            .bytes("transaction.state.log.load.buffer.size", 5_242_880)
            .atLeast(1).served().doc("How many bytes are read at once when transactions are loaded.");
    public static final ConfigKey<Integer> TRANSACTIONAL_ID_EXPIRATION_MS = TABLE
            .ms("transactional.id.expiration.ms", 604_800_000)
            .atLeast(1).served().doc("How long an unused transactional id is retained.");
    public static final ConfigKey<Integer> TRANSACTION_MAX_TIMEOUT_MS = TABLE
            .ms("transaction.max.timeout.ms", 900_000)
            .atLeast(1).served().doc("The maximum transaction timeout that a producer may request.");
    public static final ConfigKey<Integer> TRANSACTION_ABORT_TIMED_OUT_TRANSACTION_CLEANUP_INTERVAL_MS = TABLE
            .ms("transaction.abort.timed.out.transaction.cleanup.interval.ms", 10_000)
            .atLeast(1).served().doc("How often transactions that have timed out are aborted.");
    public static final ConfigKey<Integer> TRANSACTION_REMOVE_EXPIRED_TRANSACTION_CLEANUP_INTERVAL_MS = TABLE
            .ms("transaction.remove.expired.transaction.cleanup.interval.ms", 3_600_000)
            .atLeast(1).served().doc("How often expired transactional ids are removed.");
    public static final ConfigKey<Boolean> TRANSACTION_PARTITION_VERIFICATION_ENABLE = TABLE
            .flag("transaction.partition.verification.enable", true)
            .dynamic()
            .served()
            .doc("Whether a leader verifies with the coordinator that a transaction is open before it"
                    + " appends its records.");
    public static final ConfigKey<Boolean> TRANSACTION_TWO_PHASE_COMMIT_ENABLE = TABLE
            .flag("transaction.two.phase.commit.enable", false)
            .doc("Whether a producer may leave a transaction open for an outside coordinator to decide "
                    + "(KIP-939).");
    public static final ConfigKey<Integer> ADD_PARTITIONS_TO_TXN_RETRY_BACKOFF_MS = TABLE
            .ms("add.partitions.to.txn.retry.backoff.ms", 20)
            .atLeast(1).served()
            .doc("The maximum backoff before a leader checks again with the coordinator whether the"
                    + " producer's previous transaction is complete.");
    public static final ConfigKey<Integer> ADD_PARTITIONS_TO_TXN_RETRY_BACKOFF_MAX_MS = TABLE
            .ms("add.partitions.to.txn.retry.backoff.max.ms", 100)
            .atLeast(0).served()
            .doc("How long a leader retries that before it returns the error to the client.");

    @Override
    public List<KeyTable> tables() {
        return List.of(TABLE);
    }
}
