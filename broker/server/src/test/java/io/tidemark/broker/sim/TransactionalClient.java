package io.tidemark.broker.sim;

import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedShard;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * One process of a transactional producer, which follows Kafka's protocol: it runs one transaction after the other,
 * until it crashes or is fenced by another process with the same transactional id.
 */
final class TransactionalClient {
    /** The longest transaction timeout. */
    static final int MAX_TIMEOUT_MS = 4_500;

    private static final long NO_ID = -1;
    private static final short NO_EPOCH = -1;
    private static final int MAX_DELAY_MS = 30;

    private final ClusterWorld world;
    private final TransactionalClients all;
    private final String transactionalId;
    private final boolean brokersAddPartitions;
    private final SimulatedShard shard;
    private final SeededRandomness random;
    private final ClientCalls calls;
    private final int timeoutMs;
    private final Map<SimulatedPartition, Integer> sequences = new HashMap<>();
    private long producerId = NO_ID;
    private short epoch = NO_EPOCH;
    private @Nullable TransactionWriter writer;
    private boolean isOver;

    /** @param name of the process; unique */
    TransactionalClient(ClusterWorld world, TransactionalClients all, String transactionalId, String name,
            boolean brokersAddPartitions) {
        this.world = world;
        this.all = all;
        this.transactionalId = transactionalId;
        this.brokersAddPartitions = brokersAddPartitions;
        random = world.random.fork(name);
        shard = world.scheduler.shard(name);
        calls = new ClientCalls(world, all::of, shard, random, brokersAddPartitions);
        timeoutMs = 500 + random.nextInt(MAX_TIMEOUT_MS - 500);
        shard.execute(this::init);
        if (random.oneIn(2))
            shard.schedule(random.nextInt(4_000), this::leave);
    }

    /** Crashes. */
    void crash() {
        isOver = true;
        calls.end();
        if (writer != null)
            writer.end();
    }

    /** Starts another process with the same transactional id, whether this one has crashed or not. */
    private void leave() {
        if (isOver)
            return;
        if (random.oneIn(2))
            crash();
        all.begin(transactionalId);
    }

    /** Called when another process has fenced this one. */
    private void fenced() {
        if (isOver)
            return;
        crash();
        if (all.isNewest(this, transactionalId))
            shard.schedule(random.nextInt(300), () -> {
                if (all.isNewest(this, transactionalId))
                    all.begin(transactionalId);
            });
    }

    private static boolean isRetriable(Errors error) {
        return switch (error) {
            case CONCURRENT_TRANSACTIONS, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE,
                    NOT_COORDINATOR ->
                true;
            default -> false;
        };
    }

    private static boolean isFenced(Errors error) {
        return error == Errors.PRODUCER_FENCED || error == Errors.INVALID_PRODUCER_EPOCH
                || error == Errors.INVALID_PRODUCER_ID_MAPPING;
    }

    // ---- initialization, also after an uncertain result of an older producer (KIP-360)

    private void init() {
        InitProducerIdRequestData request = new InitProducerIdRequestData()
                .setTransactionalId(transactionalId).setTransactionTimeoutMs(timeoutMs)
                .setProducerId(producerId).setProducerEpoch(epoch);
        calls.<InitProducerIdResponseData>send(all.coordinatorOf(transactionalId), 5, () -> request,
                response -> isRetriable(Errors.forCode(response.errorCode())), response -> {
                    Errors error = Errors.forCode(response.errorCode());
                    if (error == Errors.NONE)
                        all.requireOffset(transactionalId,
                                new TransactionalClients.Turn(response.producerId(),
                                        response.producerEpoch()),
                                calls, () -> resume(response.producerId(), response.producerEpoch()));
                    else if (isFenced(error))
                        fenced();
                    else
                        throw new AssertionError(this + " cannot begin: " + error);
                });
    }

    private void resume(long newId, short newEpoch) {
        if (newId != producerId || newEpoch != epoch)
            sequences.clear();
        producerId = newId;
        epoch = newEpoch;
        shard.schedule(random.nextInt(MAX_DELAY_MS), this::begin);
    }

    // ---- a transaction

    private void begin() {
        if (isOver)
            return;
        ClientTransaction transaction = new ClientTransaction(this.toString());
        all.begun(transactionalId, new TransactionalClients.Turn(producerId, epoch), transaction);
        boolean[] isEnding = {false};
        TransactionWriter now = new TransactionWriter(world, all,
                new ClientCalls(world, all::of, shard, random, brokersAddPartitions), random,
                new TransactionWriter.Producer(transactionalId, producerId, epoch, brokersAddPartitions,
                        sequences),
                transaction, isGood -> {
                    isEnding[0] = true;
                    boolean commits = isGood && !random.oneIn(6);
                    shard.schedule(delayMs(), () -> end(transaction, commits, !isGood));
                });
        writer = now;
        now.begin();
        if (random.oneIn(4))
            shard.schedule(random.nextInt(random.oneIn(2) ? 20 : 600), () -> {
                if (isEnding[0])
                    return;
                now.end();
                end(transaction, false, true);
            });
    }

    /** Returns the delay before the end of a transaction, which sometimes exceeds the timeout. */
    private int delayMs() {
        return random.oneIn(15) ? random.nextInt(2 * timeoutMs) : random.nextInt(MAX_DELAY_MS);
    }

    /** @param isInDoubt whether records may have been written without an acknowledgement */
    private void end(ClientTransaction transaction, boolean commits, boolean isInDoubt) {
        if (isOver)
            return;
        if (!commits && random.oneIn(5)) {
            // InitProducerId also aborts the transaction.
            init();
            return;
        }
        if (commits)
            transaction.ended(ClientTransaction.End.UNKNOWN);
        EndTxnRequestData request = new EndTxnRequestData().setTransactionalId(transactionalId)
                .setProducerId(producerId).setProducerEpoch(epoch).setCommitted(commits);
        calls.<EndTxnResponseData>send(all.coordinatorOf(transactionalId), brokersAddPartitions ? 5 : 4,
                () -> request,
                response -> isRetriable(Errors.forCode(response.errorCode())),
                response -> ended(transaction, commits, isInDoubt, response));
    }

    private void ended(ClientTransaction transaction, boolean commits, boolean isInDoubt,
            EndTxnResponseData response) {
        Errors error = Errors.forCode(response.errorCode());
        // An older producer whose transaction has no partition has nothing to abort.
        boolean isEmpty = !brokersAddPartitions && !commits && error == Errors.INVALID_TXN_STATE;
        if (error == Errors.NONE || isEmpty) {
            if (commits)
                transaction.ended(ClientTransaction.End.COMMITTED);
            if (brokersAddPartitions)
                resumeInNextEpoch(response);
            else if (isInDoubt)
                init();
            else
                resume(producerId, epoch);
            return;
        }
        if (!isFenced(error))
            throw new AssertionError(this + " cannot end " + transaction + ": " + error);
        fenced();
    }

    private void resumeInNextEpoch(EndTxnResponseData response) {
        boolean isNext = response.producerId() == producerId ? response.producerEpoch() > epoch
                : response.producerId() >= 0 && response.producerEpoch() == 0;
        if (!isNext)
            throw new AssertionError(this + " is to go on with " + response);
        resume(response.producerId(), response.producerEpoch());
    }

    @Override
    public String toString() {
        return shard + " with " + producerId + "/" + epoch;
    }
}
