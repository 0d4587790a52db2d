package io.tidemark.broker.scheduler;

import io.tidemark.broker.peer.BrokerClient;
import io.tidemark.broker.peer.BrokerClient.WriteOutcome;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.peer.ProducerSession;
import io.tidemark.broker.peer.RetryPolicy;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.record.RecordBatch;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transactional producer of a lane. It uses Kafka's requests, so its records pass the same checks as any others. After
 * a failure it does not find out what has happened, but {@linkplain #reopen begins again}, which ends the transaction one
 * way or the other. The log then shows the outcome. Owned by the shard.
 */
final class LaneProducer {
    static final String ID_PREFIX = "__scheduler-";

    private static final Logger LOG = LoggerFactory.getLogger(LaneProducer.class);
    /** The versions of KIP-890, in which each transaction has an epoch of its own, and begins with sequence 0. */
    private static final short END_VERSION = 5;
    private static final short INIT_VERSION = 5;
    private static final int PRODUCE_TIMEOUT_MS = 10_000;
    /** How long a request is repeated at least. That covers a failover, which then causes no abort. */
    private static final int RETRY_FOR_MS = 3_000;
    private static final int REOPEN_AFTER_REFUSAL_MS = 5_000;
    /** A successor may have taken the id before this broker has the metadata. To take it back would abort its round. */
    private static final int REOPEN_AFTER_FENCING_MS = 1_000;
    /**
     * A transaction cannot end while one of its partitions is offline. The lane then continues with the next of this many
     * transactional ids.
     */
    private static final int IDS = 16;
    private static final int NEXT_ID_AFTER_MS = 1_000;
    /** When it returns to the first one, which is the one that the next leader aborts at once. */
    private static final int FIRST_ID_AFTER_MS = 60_000;

    private enum ProducerPhase {
        UNOPENED, OPENING, OPEN, FENCED, CLOSED
    }

    private final Shard shard;
    private final SchedulerContext context;
    private final MergedWrites writes;
    private final BrokerClient client;
    private final String name;
    private final Runnable onOpen;
    private ProducerPhase state = ProducerPhase.UNOPENED;
    private int idNumber;
    private long idChangedMs;

    /** The epoch of the current transaction; meaningless until the producer has been opened. */
    private ProducerSession session = new ProducerSession(null, 0, (short) 0);

    private @Nullable String problem;

    LaneProducer(Shard shard, SchedulerContext context, Peers peers, String name, Runnable onOpen) {
        this.shard = shard;
        this.context = context;
        this.name = name;
        this.onOpen = onOpen;
        writes = new MergedWrites(peers);
        client = newClient();
    }

    private BrokerClient newClient() {
        return new BrokerClient(shard, context.clock(), context.images(), writes, PRODUCE_TIMEOUT_MS);
    }

    private String transactionalId() {
        return ID_PREFIX + name + "-" + idNumber;
    }

    long producerId() {
        return session.producerId();
    }

    /** Returns whether a batch belongs to its current transaction. */
    boolean hasWritten(@Nullable String transactionalId, RecordBatch batch) {
        return state == ProducerPhase.OPEN && batch.isTransactional() && batch.producerId() == producerId()
                && batch.producerEpoch() == session.epoch() && transactionalId().equals(transactionalId);
    }

    /** Returns why it cannot be opened; null unless it is opening. */
    @Nullable
    String problem() {
        return problem;
    }

    // ---- opening

    /** Returns whether a transaction may begin. Otherwise it is being opened. Called between transactions. */
    boolean ensureOpen() {
        if (state == ProducerPhase.OPEN && idNumber > 0 && nowMs() - idChangedMs > FIRST_ID_AFTER_MS) {
            idNumber = 0;
            reopen();
        } else if (state == ProducerPhase.UNOPENED || state == ProducerPhase.FENCED) {
            reopen();
        }
        return state == ProducerPhase.OPEN;
    }

    /** Aborts the transaction unless it is committed, also one of an earlier leader, and gets a new epoch. */
    void reopen() {
        if (state == ProducerPhase.CLOSED)
            return;
        boolean isFenced = state == ProducerPhase.FENCED;
        state = ProducerPhase.OPENING;
        if (isFenced) {
            shard.schedule(REOPEN_AFTER_FENCING_MS, this::reopen);
            return;
        }
        client.call(this::coordinator, INIT_VERSION,
                () -> new InitProducerIdRequestData().setTransactionalId(transactionalId())
                        .setTransactionTimeoutMs(context.transactionTimeoutMs()),
                response -> ((InitProducerIdResponseData) response).errorCode(),
                (_, elapsedMs) -> elapsedMs < NEXT_ID_AFTER_MS,
                this::initialized);
    }

    private void initialized(Errors error, @Nullable ApiMessage response) {
        if (error == Errors.NONE && response instanceof InitProducerIdResponseData producer) {
            session = new ProducerSession(transactionalId(), producer.producerId(), producer.producerEpoch());
            state = ProducerPhase.OPEN;
            problem = null;
            onOpen.run();
            return;
        }
        String why = "Failed to begin a transaction as " + transactionalId() + ": " + error + "."
                + (error == Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED
                        ? " The brokers need Write on this id." : "");
        if (problem == null)
            LOG.warn("{}", why);
        problem = why;
        if (error == Errors.CONCURRENT_TRANSACTIONS) {
            idNumber = (idNumber + 1) % IDS;
            idChangedMs = nowMs();
        }
        shard.schedule(RetryPolicy.isRetriable(error) ? 1 : REOPEN_AFTER_REFUSAL_MS, this::reopen);
    }

    private int coordinator() {
        PartitionImage coordinator = context.images().get().topics()
                .coordinator(Topic.TRANSACTION_STATE_TOPIC_NAME, transactionalId());
        if (coordinator != null)
            return coordinator.leader();
        context.createTransactionTopic().run();
        return PartitionImage.NO_LEADER;
    }

    // ---- a transaction

    /**
     * Writes a batch of the transaction.
     *
     * @param persists whether to go on beyond the usual time, given whether an attempt may have been stored
     */
    void write(TopicIdPartition to, List<SimpleRecord> records, Predicate<Boolean> persists,
            Consumer<WriteOutcome> callback) {
        client.write(to, session, records,
                (isInDoubt, elapsedMs) -> elapsedMs < RETRY_FOR_MS || persists.test(isInDoubt), outcome -> {
                    noteIfFenced(outcome.error());
                    callback.accept(outcome);
                });
    }

    /** Runs an action that writes to several partitions, and sends one request to each of their leaders. */
    void writeTogether(Runnable action) {
        writes.merge(action);
    }

    /** Commits the transaction. After an error it may be committed or not. */
    void commit(Consumer<Errors> callback) {
        end(client, true, (error, response) -> {
            noteIfFenced(error);
            if (error == Errors.NONE && response instanceof EndTxnResponseData next)
                session = new ProducerSession(transactionalId(), next.producerId(), next.producerEpoch());
            callback.accept(error);
        });
    }

    /** Waits for a coordinator as long as the transaction can live, but not for the markers of one that has ended. */
    private void end(BrokerClient through, boolean commits,
            BiConsumer<Errors, @Nullable ApiMessage> callback) {
        through.call(this::coordinator, END_VERSION,
                () -> new EndTxnRequestData().setTransactionalId(transactionalId())
                        .setProducerId(producerId()).setProducerEpoch(session.epoch()).setCommitted(commits),
                response -> ((EndTxnResponseData) response).errorCode(),
                (error, elapsedMs) -> elapsedMs < RETRY_FOR_MS
                        || (error != Errors.CONCURRENT_TRANSACTIONS
                                && elapsedMs < context.transactionTimeoutMs()),
                callback);
    }

    private void noteIfFenced(Errors error) {
        if (state == ProducerPhase.OPEN
                && (error == Errors.INVALID_PRODUCER_EPOCH || error == Errors.PRODUCER_FENCED))
            state = ProducerPhase.FENCED;
    }

    private long nowMs() {
        return context.clock().monotonicMs();
    }

    /** Aborts an open transaction, which holds up the readers of its targets and the next leader. */
    void close(boolean mayBeInTransaction) {
        state = ProducerPhase.CLOSED;
        client.close();
        if (mayBeInTransaction)
            end(newClient(), false, (_, _) -> {});
    }
}
