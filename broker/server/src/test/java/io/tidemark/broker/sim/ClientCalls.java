package io.tidemark.broker.sim;

import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedShard;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The requests of one client's process. Each is sent to the partition's leader, and retried until a response is
 * conclusive. Copies of some requests arrive much later, after the client has completed or abandoned them.
 */
final class ClientCalls {
    private static final long ANSWER_WITHIN_MS = 600;
    private static final int LATE_MS = 4_000;
    private static final int PAUSE_MS = 60;

    private final ClusterWorld world;
    private final Function<ClusterBroker.Incarnation, TransactionServer> servers;
    private final SimulatedShard shard;
    private final SeededRandomness random;
    private final boolean allowsLateRequests;
    private boolean isEnded;
    private boolean isFromLeader;

    /**
     * @param allowsLateRequests whether requests may arrive after the client has given them up, or twice; otherwise
     *             they arrive in time or never
     */
    ClientCalls(ClusterWorld world, Function<ClusterBroker.Incarnation, TransactionServer> servers,
            SimulatedShard shard, SeededRandomness random,
            boolean allowsLateRequests) {
        this.world = world;
        this.servers = servers;
        this.shard = shard;
        this.random = random;
        this.allowsLateRequests = allowsLateRequests;
    }

    /** Stops sending, and ignores further responses. */
    void end() {
        isEnded = true;
    }

    /**
     * Returns whether the current response came from a broker that was the partition's leader then. A deposed leader
     * that has not applied the new metadata may lack data.
     */
    boolean isFromLeader() {
        return isFromLeader;
    }

    /**
     * Sends a request until its response is conclusive.
     *
     * @param partition the one whose leader receives it
     * @param body creates a new request for each attempt, since logs write into its batches
     * @param isRetriable whether a response only means that the client must retry
     * @param callback is called with the first other response
     */
    <R extends ApiMessage> void send(SimulatedPartition partition, int version, Supplier<ApiMessage> body,
            Predicate<R> isRetriable, Consumer<R> callback) {
        new Call<>(partition, (short) version, body, isRetriable, callback).send();
    }

    private final class Call<R extends ApiMessage> {
        private final SimulatedPartition partition;
        private final short version;
        private final Supplier<ApiMessage> body;
        private final Predicate<R> isRetriable;
        private final Consumer<R> callback;
        private int attempt;

        Call(SimulatedPartition partition, short version, Supplier<ApiMessage> body, Predicate<R> isRetriable,
                Consumer<R> callback) {
            this.partition = partition;
            this.version = version;
            this.body = body;
            this.isRetriable = isRetriable;
            this.callback = callback;
        }

        void send() {
            if (isEnded)
                return;
            int thisAttempt = ++attempt;
            int leader = random.oneIn(15) ? random.nextInt(world.seed.brokers()) : leader();
            send(leader, thisAttempt);
            if (allowsLateRequests && random.oneIn(8))
                shard.schedule(random.nextInt(LATE_MS), () -> send(leader(), -1));
            shard.schedule(ANSWER_WITHIN_MS, () -> {
                if (attempt == thisAttempt)
                    send();
            });
        }

        private int leader() {
            return partition.in(world.controller.image()).leader();
        }

        private void send(int to, int forAttempt) {
            if (to < 0)
                return;
            ClusterBroker broker = world.broker(to);
            boolean[] hasArrived = {false};
            world.clientHost.sendDatagram(broker.host, ClusterBroker.PORT, (Runnable) () -> {
                ClusterBroker.Incarnation incarnation = broker.incarnation();
                boolean isLate = isEnded || attempt != forAttempt || hasArrived[0];
                if (incarnation == null || (isLate && !allowsLateRequests))
                    return;
                hasArrived[0] = true;
                servers.apply(incarnation).serve(version, body.get(), message -> {
                    boolean leads = partition.isLedBy(incarnation);
                    broker.host.sendDatagram(world.clientHost, ClusterBroker.PORT,
                            (Runnable) () -> shard.execute(() -> receive(forAttempt, message, leads)));
                });
            });
        }

        @SuppressWarnings("unchecked")
        private void receive(int forAttempt, ApiMessage message, boolean leads) {
            if (isEnded || attempt != forAttempt)
                return;
            attempt++;
            isFromLeader = leads;
            R response = (R) message;
            if (isRetriable.test(response))
                shard.schedule(random.nextInt(PAUSE_MS), this::send);
            else
                callback.accept(response);
        }
    }
}
