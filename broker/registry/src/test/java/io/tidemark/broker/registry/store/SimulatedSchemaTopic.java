package io.tidemark.broker.registry.store;

import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedScheduler;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** A model of {@code _schemas} that nodes reach with delays, and that can lose requests and responses. */
public final class SimulatedSchemaTopic {

    private static final Uuid ID = new Uuid(1, 1);
    private static final int MAX_DELAY_MS = 5;
    private static final int MAX_STEPS = 10_000_000;
    private static final int OVERDRAFT_BYTES = 10_000;

    public final SimulatedScheduler scheduler;
    private final Randomness random;
    private final Shard leader;
    private final NavigableMap<Long, List<SimpleRecord>> batches = new TreeMap<>();
    private long endOffset;
    public boolean isReachable = true;
    /** The share of appends whose outcome stays unknown. They may arrive much later. */
    int lossPercent;
    /** An inserted bug. */
    boolean ignoresConditions;

    public SimulatedSchemaTopic(long seed) {
        scheduler = new SimulatedScheduler(seed);
        random = new SeededRandomness(seed);
        leader = scheduler.shard("leader");
    }

    /** Returns the store of a node that has just started. */
    public SchemaStore newNode(MemoryBudget budget) {
        return new SchemaStore(
                new StoreContext(new Connection(), new NoFloor(), scheduler.shard("node"),
                        scheduler.shard("pool"),
                        scheduler.clock(), random, budget, OVERDRAFT_BYTES));
    }

    public <T> T await(CompletableFuture<T> future) {
        scheduler.runUntil("a result", future::isDone, 600_000, MAX_STEPS);
        return future.join();
    }

    public void passMs(long ms) {
        scheduler.runForMs(ms, MAX_STEPS);
    }

    /** Appends a record as any producer would. */
    public void produce(String key, @Nullable String value) {
        add(List.of(new SimpleRecord(Utils.utf8(key), value == null ? null : Utils.utf8(value))));
    }

    public List<String> records() {
        return batches.values().stream().flatMap(List::stream)
                .map(each -> Utils.utf8(each.key()) + " "
                        + (each.value() == null ? null : Utils.utf8(each.value())))
                .toList();
    }

    /** Keeps the newest record of each key, unless that is a tombstone. */
    public void compact() {
        Set<ByteBuffer> seen = new HashSet<>();
        batches.descendingMap().replaceAll((_, batch) -> batch.reversed().stream()
                .filter(each -> seen.add(each.key()) && each.value() != null).toList().reversed());
    }

    private void add(List<SimpleRecord> records) {
        batches.put(endOffset, List.copyOf(records));
        endOffset += records.size();
    }

    /** This topic is never deleted. */
    private static final class NoFloor implements IdFloor {
        @Override
        public int get() {
            return 0;
        }

        @Override
        public void cover(int maxId) {}
    }

    private final class Connection implements SchemaLog {

        private long offset = -1;

        @Override
        public CompletableFuture<Chunk> next() {
            return call(() -> {
                boolean isFirst = offset < 0;
                long from = Math.max(0, offset);
                offset = Objects.requireNonNullElse(batches.higherKey(from), endOffset);
                return new Chunk(MemoryRecords.withRecords(from, Compression.NONE,
                        batches.getOrDefault(from, List.of()).toArray(SimpleRecord[]::new)),
                        new Place(ID, 0, offset),
                        isFirst, offset == endOffset);
            });
        }

        @Override
        public void rewind() {
            offset = -1;
        }

        @Override
        public CompletableFuture<Place> end() {
            return call(() -> new Place(ID, 0, endOffset));
        }

        @Override
        public CompletableFuture<Appended> append(Place end, List<SimpleRecord> records) {
            if (random.nextInt(100) >= lossPercent)
                return call(() -> appendAt(end, records));
            leader.schedule(random.nextInt(10 * MAX_DELAY_MS), () -> appendAt(end, records));
            return call(() -> Appended.UNKNOWN);
        }

        private Appended appendAt(Place end, List<SimpleRecord> records) {
            if (end.offset() != endOffset && !ignoresConditions)
                return Appended.REFUSED;
            add(records);
            return Appended.COMMITTED;
        }

        private <T> CompletableFuture<T> call(Supplier<T> request) {
            Executor network = task -> leader.schedule(1L + random.nextInt(MAX_DELAY_MS), task);
            return CompletableFuture.supplyAsync(() -> {
                if (!isReachable)
                    throw RegistryError.NO_LEADER.exception("The leader is unreachable.");
                return request.get();
            }, network).thenApplyAsync(Function.identity(), network);
        }
    }
}
