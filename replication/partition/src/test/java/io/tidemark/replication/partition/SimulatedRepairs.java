package io.tidemark.replication.partition;

import io.tidemark.replication.log.LogRestoration;
import io.tidemark.replication.log.LogRestoration.Expected;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.repair.FetchedBatches;
import io.tidemark.replication.repair.RepairRequest;
import io.tidemark.replication.repair.RepairResponse;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Requests batches from the other simulated brokers, one after the other, over links that lose messages. */
final class SimulatedRepairs implements RepairSource {
    private static final long TIMEOUT_MS = 150;

    private final SimulatedBroker.Incarnation damaged;

    SimulatedRepairs(SimulatedBroker.Incarnation damaged) {
        this.damaged = damaged;
    }

    @Override
    public void fetch(RepairRequest request, Consumer<RepairResponse> response) {
        new Call(request, response).tryNext();
    }

    private final class Call {
        private final RepairRequest request;
        private final Consumer<RepairResponse> response;
        private final Queue<Integer> left = new ArrayDeque<>();
        private boolean isAnyMissing;

        Call(RepairRequest request, Consumer<RepairResponse> response) {
            this.request = request;
            this.response = response;
            for (SimulatedBroker broker : simulation().brokers()) {
                if (broker.id != own() && !request.excluded().contains(broker.id))
                    left.add(broker.id);
            }
        }

        void tryNext() {
            Integer id = left.poll();
            if (id == null) {
                response.accept(
                        isAnyMissing ? new RepairResponse.Unavailable() : new RepairResponse.NoCopy());
                return;
            }
            boolean[] isAnswered = {false};
            simulation().send(own(), id, () -> serve(id, isAnswered));
            damaged.shard.schedule(TIMEOUT_MS, () -> {
                if (isAnswered[0])
                    return;
                isAnswered[0] = true;
                isAnyMissing = true;
                tryNext();
            });
        }

        private void serve(int id, boolean[] isAnswered) {
            SimulatedBroker.Incarnation other = simulation().broker(id).incarnation();
            if (other == null)
                return;
            if (simulation().evictsPages && RepairReads.isLoading(other.partition, request)) {
                other.shard.schedule(1, () -> serve(id, isAnswered));
                return;
            }
            FetchedBatches copy = RepairReads.read(other.partition, request);
            simulation().send(id, own(), () -> {
                if (isAnswered[0] || damaged.isOver())
                    return;
                isAnswered[0] = true;
                if (copy == null)
                    tryNext();
                else
                    response.accept(new RepairResponse.Batches(id, copy.records(), copy.endOffset()));
            });
        }
    }

    private ReplicationSimulation simulation() {
        return damaged.broker().simulation;
    }

    private int own() {
        return damaged.broker().id;
    }

    // ---- damage

    /**
     * Damages a closed segment of this broker, if another one has its records and they are committed.
     *
     * @return whether it did
     */
    boolean damage(SeededRandomness random) {
        PartitionLog log = damaged.partition.log();
        Expected segment = log.isOffline() ? null
                : new LogRestoration(log).nextClosed(log.logStartOffset());
        while (segment != null && random.oneIn(2) && next(log, segment) != null) segment = next(log, segment);
        if (segment == null || segment.segment().endOffset() > log.highWatermark() || !isElsewhere(segment))
            return false;
        try {
            int size = (int) segment.disk().size(segment.file());
            if (size == 0)
                return false;
            if (random.oneIn(4))
                damaged.broker().disk.truncateExternally(segment.file(), random.nextInt(size));
            else
                damaged.broker().disk.flipBit(segment.file(), 8L * random.nextInt(size) + random.nextInt(8));
            damaged.broker().disk.setModifiedMs(segment.file(), simulation().scheduler.clock().wallMs());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return true;
    }

    private static @Nullable Expected next(PartitionLog log, Expected segment) {
        return new LogRestoration(log).nextClosed(segment.segment().endOffset());
    }

    private boolean isElsewhere(Expected segment) {
        for (SimulatedBroker broker : simulation().brokers()) {
            SimulatedBroker.Incarnation other = broker.incarnation();
            if (broker.id != own() && other != null
                    && other.partition.log().highWatermark() >= segment.segment().endOffset()
                    && other.partition.log().logStartOffset() <= segment.segment().baseOffset())
                return true;
        }
        return false;
    }
}
