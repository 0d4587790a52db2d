package io.tidemark.broker.sim.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sim.ProduceFrames;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.partition.History.ObservedRecord;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.sim.ConnectionEvents;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedConnection;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Sends one record at a time to a partition, and repeats it until it is acknowledged. It stays with a broker until that fails
 * a request or closes the connection, and then asks the committed metadata for the leader.
 */
final class FailoverWriter {
    /** How a writer is configured. */
    enum Kind {
        ACKS_ZERO(0), ACKS_ONE(1), ACKS_ALL(ProduceRequest.ALL),
        /** Sends a single record with acks=1. */
        STRAY(1),
        IDEMPOTENT(ProduceRequest.ALL),
        /** Is idempotent, has a short timeout, and often uses outdated metadata, as a client without leader epochs. */
        WANDERING(ProduceRequest.ALL);

        private final int acks;

        Kind(int acks) {
            this.acks = acks;
        }

        private boolean isIdempotent() {
            return this == IDEMPOTENT || this == WANDERING;
        }
    }

    private static final int MAX_PAUSE_MS = 60;
    private static final int TIMEOUT_MS = 30_000;
    private static final int SHORT_TIMEOUT_MS = 400;
    private static final Set<Errors> RETRIABLE = Set.of(Errors.NOT_LEADER_OR_FOLLOWER,
            Errors.REQUEST_TIMED_OUT,
            Errors.NOT_ENOUGH_REPLICAS, Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND);

    private final class WriterLink implements ConnectionEvents {
        private final int brokerId;
        private final SimulatedConnection connection;
        private boolean isClosed;
        private boolean isWaiting;
        private long sentMs;

        WriterLink(int brokerId) {
            this.brokerId = brokerId;
            connection = world.clientHost.connect(shard, world.broker(brokerId).host, ClientPort.PORT, this);
        }

        void send() {
            byte[] value = ByteBuffer.allocate(Integer.BYTES).putInt(firstValue + acknowledged).array();
            long wallMs = world.scheduler.clock().wallMs();
            ByteBuffer batch = kind.isIdempotent()
                    ? Batches.idempotent(firstValue, (short) 0, acknowledged, wallMs, value)
                    : Batches.of(wallMs, value);
            connection.send(ProduceFrames.request(partition, batch, kind.acks, TIMEOUT_MS));
            isWaiting = kind.acks != 0;
            sentMs = world.nowMs();
        }

        @Override
        public void onMessage(Object message) {
            if (isClosed)
                return;
            isWaiting = false;
            Errors error = Errors.forCode(ProduceFrames.response((ByteBuffer) message).errorCode());
            if (error == Errors.NONE)
                acknowledged++;
            else if (RETRIABLE.contains(error))
                onClosed(error.name());
            else
                throw new AssertionError(
                        "broker " + brokerId + " answers " + FailoverWriter.this + " with " + error);
        }

        @Override
        public void onClosed(String reason) {
            if (!isClosed)
                failures.add(reason + " at " + world.nowMs() + " ms");
            close();
        }

        void close() {
            isClosed = true;
            connection.close();
        }
    }

    private final FailoverWorld world;
    private final TopicIdPartition partition;
    private final Kind kind;
    /** Also the producer id. The values of different writers do not overlap. */
    private final int firstValue;
    private final SimulatedShard shard;
    private final SeededRandomness random;
    private final List<String> failures = new ArrayList<>();
    private @Nullable WriterLink link;
    private int acknowledged;
    private boolean isStopped;

    FailoverWriter(FailoverWorld world, TopicIdPartition partition, Kind kind, int number) {
        this.world = world;
        this.partition = partition;
        this.kind = kind;
        firstValue = number << 20;
        shard = world.scheduler.shard("writer-" + number);
        random = world.random.fork("writer " + number);
        shard.execute(this::poll);
    }

    private void poll() {
        if (!isWriting())
            return;
        WriterLink open = link;
        if (open != null && kind == Kind.WANDERING
                && (open.isWaiting ? world.nowMs() - open.sentMs > SHORT_TIMEOUT_MS : random.oneIn(3)))
            open.close();
        if (open == null || open.isClosed)
            open = connect();
        link = open;
        if (open != null && !open.isWaiting)
            open.send();
        shard.schedule(1 + random.nextInt(MAX_PAUSE_MS), this::poll);
    }

    private @Nullable WriterLink connect() {
        int leader = kind == Kind.WANDERING && random.oneIn(2) ? FailoverWorld.FIRST_LEADER
                : world.leaders.of(partition).leader();
        return leader == PartitionImage.NO_LEADER ? null : new WriterLink(leader);
    }

    void stop() {
        isStopped = true;
    }

    TopicIdPartition partition() {
        return partition;
    }

    int acks() {
        return kind.acks;
    }

    /** Returns whether it has more to write. */
    boolean isWriting() {
        return !isStopped && (kind != Kind.STRAY || acknowledged == 0);
    }

    int acknowledged() {
        return acknowledged;
    }

    /** Returns whether its current connection leads to a broker. */
    boolean writesTo(int brokerId) {
        WriterLink open = link;
        return open != null && !open.isClosed && open.brokerId == brokerId;
    }

    List<String> failures() {
        return failures;
    }

    /** Requires that the log has each acknowledged record: once and in order if the writer is idempotent. */
    void requireStoredIn(List<ObservedRecord> log) {
        List<Integer> stored = log.stream().map(each -> each.value() - firstValue)
                .filter(each -> each >= 0 && each < acknowledged).toList();
        assertThat(kind.isIdempotent() ? stored : stored.stream().distinct().sorted().toList())
                .as("the acknowledged records of %s", this)
                .isEqualTo(IntStream.range(0, acknowledged).boxed().toList());
    }

    @Override
    public String toString() {
        return "the writer " + kind + " of " + partition.topic();
    }
}
