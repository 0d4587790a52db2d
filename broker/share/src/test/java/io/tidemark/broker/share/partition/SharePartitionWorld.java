package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.order.Decoders;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A simulation of one share partition: consumers, consecutive leaders, a log that grows and is deleted from its
 * beginning, and a store that is slow and loses requests. After a phase with faults follows one without, at whose end
 * each record must be accepted or given up, and all memory must be free. The seed decides whether the group is ordered by
 * key, or switches while it runs.
 */
final class SharePartitionWorld implements ShareGroupRules {
    private static final SharePartitionId ID = new SharePartitionId("group", Uuid.ZERO_UUID, 0);
    private static final List<ReleaseBackoff.Mode> MODES = List.of(ReleaseBackoff.Mode.values());
    private static final int TICK_MS = 50;
    private static final int FAULTS_MS = 120_000;
    private static final int MAX_QUIET_MS = 900_000;
    private static final int MAX_PAUSE_MS = 4_000;
    private static final int MAX_STEPS = 1_000_000;

    /** A record that a session has. */
    private record Holder(SharePartition at, long session, long untilMs) {}

    private final SeededRandomness random;
    private final SimulatedScheduler scheduler;
    private final SimulatedClock clock;
    private final SimulatedShard shard;
    private final ModelSourceLog log;
    private final ModelStateStore store;
    private final MemoryBudget budget;
    private final Decoders decoders;
    private final KeysInOrder order;
    private final int keyCount;
    private final boolean switchesOrdering;
    private final boolean hasClockJumps;
    private final List<SharePartition> leaders = new ArrayList<>();
    private final List<ModelShareConsumer> consumers = new ArrayList<>();
    private final Map<Long, Holder> holders = new HashMap<>();
    /** The records of which a leader has confirmed that they were accepted or rejected. */
    private final Set<Long> decided = new HashSet<>();
    private final Set<Long> triedToAccept = new HashSet<>();
    private final Set<Long> deadLetters = new HashSet<>();
    /** The earliest end of each pause that a leader has confirmed. */
    private final Map<Long, Long> pausedUntilMs = new HashMap<>();
    private DeliveryRules rules;
    private ModelSourceLog.View view;
    private @Nullable SharePartition leader;
    private long sessions;
    private long deliveries;
    private boolean isQuiet;

    SharePartitionWorld(long seed) {
        random = new SeededRandomness(seed);
        scheduler = new SimulatedScheduler(seed);
        clock = scheduler.clock();
        shard = scheduler.shard("leader");
        log = new ModelSourceLog(shard);
        store = new ModelStateStore(random, shard, clock);
        view = log.elect();
        ReleaseBackoff backoff = new ReleaseBackoff(MODES.get(random.nextInt(MODES.size())),
                500 + random.nextInt(3_000), MAX_PAUSE_MS, 60_000);
        rules = new DeliveryRules(2_000 + random.nextInt(10_000), 2 + random.nextInt(4),
                5 + random.nextInt(100),
                true, true, backoff, random.nextInt(50), !random.oneIn(3));
        budget = random.oneIn(2) ? new MemoryBudget(0) : MemoryBudget.unlimited();
        decoders = new Decoders(this::runOnIo, 1, random.oneIn(2) ? 1 << 20 : random.nextInt(4_000),
                random.oneIn(4) ? 2 : Decoders.HASH_BITS);
        order = new KeysInOrder(this::isSettled);
        keyCount = 2 + random.nextInt(60);
        switchesOrdering = random.oneIn(3);
        hasClockJumps = random.oneIn(4);
        int count = 1 + random.nextInt(5);
        for (int i = 0; i < count; i++)
            consumers.add(new ModelShareConsumer(this, random));
    }

    private void runOnIo(Runnable task) {
        if (!isQuiet && random.oneIn(30))
            throw new RejectedExecutionException();
        shard.schedule(random.nextInt(!isQuiet && random.oneIn(20) ? 2_000 : 10), task);
    }

    private boolean isSettled(long offset) {
        return store.isDecided(offset) || offset < log.startOffset();
    }

    long nowMs() {
        return clock.elapsedMs();
    }

    boolean isQuiet() {
        return isQuiet;
    }

    long nextSession() {
        return ++sessions;
    }

    long deliveries() {
        return deliveries;
    }

    // ---- the run

    void run() {
        while (nowMs() < FAULTS_MS)
            tick();
        isQuiet = true;
        store.endFaults();
        while (nowMs() < FAULTS_MS + MAX_QUIET_MS && store.startOffset() != log.endOffset())
            tick();
        requireAllDecided();
        requireAllFreed();
    }

    private void tick() {
        shard.run(() -> {
            if (!isQuiet)
                change();
            consumers.forEach(ModelShareConsumer::act);
        });
        scheduler.runForMs(TICK_MS, MAX_STEPS);
    }

    private void change() {
        switch (random.nextInt(60)) {
            case 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11 -> append();
            case 12 -> {
                if (random.oneIn(20))
                    log.deleteBelow(log.startOffset() + random.nextInt(20));
            }
            case 13 -> {
                if (random.oneIn(6))
                    moveLeader();
            }
            case 14 -> {
                if (switchesOrdering && random.oneIn(4))
                    rules = new DeliveryRules(rules.lockMs(), rules.deliveryLimit(), rules.maxInFlight(),
                            true, true,
                            rules.backoff(), rules.maxBackingOff(), !rules.isOrdered());
            }
            case 15 -> {
                if (hasClockJumps && random.oneIn(4))
                    clock.jumpWallMs(random.nextInt(200_000_000) - 100_000_000L);
            }
            case 16 -> view.makeCold(random.nextInt(500));
            // The key of a record that was given out without ordering is unknown once that record is compacted.
            case 17, 18, 19 -> {
                if (!switchesOrdering)
                    view.compact(store.startOffset() + random.nextInt(100));
            }
            default -> {
                // Nothing happens.
            }
        }
    }

    private void append() {
        boolean isBurst = random.oneIn(8);
        List<String> keys = Stream
                .generate(() -> isBurst ? "key-0"
                        : random.oneIn(8) ? ModelBatch.NO_KEY : "key-" + random.nextInt(keyCount))
                .limit(1 + random.nextInt(10)).toList();
        ModelBatch batch = new ModelBatch(log.endOffset() + (random.oneIn(5) ? random.nextInt(3) : 0), keys,
                !random.oneIn(6), random.oneIn(10) ? Compression.gzip().build() : Compression.NONE,
                random.oneIn(100));
        order.appended(batch);
        log.append(batch);
    }

    /** Elects another leader. The one before works on until it knows, which takes long if it is cut off. */
    private void moveLeader() {
        ModelSourceLog.View before = view;
        boolean isCutOff = random.oneIn(2);
        if (isCutOff)
            before.cutOff();
        view = log.elect();
        leader = null;
        shard.schedule(random.nextInt(isCutOff ? 30_000 : 3_000), before::replaced);
    }

    /** Returns the share partition of the newest leader. */
    SharePartition leader() {
        SharePartition known = leader;
        if (known != null)
            return known;
        SharePartition[] created = new SharePartition[1];
        created[0] = new SharePartition(ID, view, new SharePartition.Ports(shard, clock, random, store,
                (records, done) -> shard.schedule(random.nextInt(2_000), () -> {
                    LongStream.rangeClosed(records.firstOffset(), records.lastOffset())
                            .forEach(deadLetters::add);
                    done.run();
                }), this, budget, decoders), () -> {
                    if (leader == created[0])
                        leader = null;
                });
        leader = created[0];
        leaders.add(created[0]);
        created[0].load();
        return created[0];
    }

    // ---- what consumers see

    void acquired(SharePartition at, long session, Acquisition wish, TakenRecords taken) {
        long count = taken.acquired().stream().mapToLong(AcquiredRange::count).sum();
        if (wish.isStrict() && count > wish.maxRecords())
            throw new AssertionError(count + " records instead of " + wish);
        for (AcquiredRange range : taken.acquired()) {
            if (range.deliveryCount() == rules.deliveryLimit() && rules.deliveryLimit() > 2 && count > 1)
                throw new AssertionError("the last delivery " + range + " is one of " + count + " records");
            if (range.deliveryCount() < 1 || range.deliveryCount() > rules.deliveryLimit())
                throw new AssertionError("delivery " + range + " of " + rules.deliveryLimit());
            for (long offset = range.first(); offset <= range.last(); offset++)
                acquired(at, session, offset);
        }
        checkContents(taken);
    }

    private void checkContents(TakenRecords taken) {
        int openRegions = log.openRegions();
        Map<Long, String> keys = DeliveredRecords.keys(taken);
        boolean isCut = log.openRegions() == openRegions;
        List<Long> acquired = taken.acquired().stream()
                .flatMap(each -> LongStream.rangeClosed(each.first(), each.last()).boxed()).toList();
        if (isCut && !List.copyOf(keys.keySet()).equals(acquired))
            throw new AssertionError("the batches for " + acquired + " have " + keys.keySet());
        for (AcquiredRange range : taken.acquired()) {
            for (long offset = range.first(); offset <= range.last(); offset++) {
                ModelBatch batch = log.batchAt(offset);
                if (batch == null)
                    throw new AssertionError("offset " + offset + " has no record for the group");
                if (batch.isDamaged() || batch.key(offset).equals(keys.get(offset)))
                    order.delivered(batch.key(offset), offset, rules.isOrdered());
                else if (!log.isCompactedAnywhere(offset))
                    throw new AssertionError("record " + offset + " is missing in " + keys);
            }
        }
    }

    private void acquired(SharePartition at, long session, long offset) {
        deliveries++;
        if (decided.contains(offset))
            throw new AssertionError("record " + offset + " comes again, though it was decided");
        if (!hasClockJumps && nowMs() < pausedUntilMs.getOrDefault(offset, 0L))
            throw new AssertionError("record " + offset + " comes before the end of its pause");
        Holder before = holders.put(offset, new Holder(at, session, nowMs() + rules.lockMs()));
        if (before != null && before.at() == at && before.untilMs() > nowMs())
            throw new AssertionError("record " + offset + " is with " + before.session() + " and " + session);
    }

    void left(long session) {
        holders.values().removeIf(each -> each.session() == session);
    }

    void acknowledging(long session, Acknowledgement said) {
        for (long offset = said.first(); offset <= said.last(); offset++) {
            if (said.type() == AcknowledgeType.ACCEPT)
                triedToAccept.add(offset);
            // A renewed record stays with the session, but from here on the world does not know until when.
            holders.computeIfPresent(offset, (_, holder) -> holder.session() == session ? null : holder);
        }
    }

    void acknowledged(Acknowledgement said, long sentMs, Errors error) {
        if (error == Errors.NONE && said.type() == AcknowledgeType.RELEASE
                && rules.backoff().mode() != ReleaseBackoff.Mode.OFF)
            LongStream.rangeClosed(said.first(), said.last()).forEach(
                    offset -> pausedUntilMs.put(offset, sentMs + rules.backoff().delayMs() * 3L / 4));
        if (error == Errors.NONE
                && (said.type() == AcknowledgeType.ACCEPT || said.type() == AcknowledgeType.REJECT))
            LongStream.rangeClosed(said.first(), said.last())
                    .forEach(decided::add);
    }

    // ---- the end

    private void requireAllDecided() {
        if (store.startOffset() != log.endOffset())
            throw new AssertionError(
                    "records from " + store.startOffset() + " to " + log.endOffset() + " are not decided");
        for (long offset = log.startOffset(); offset < log.endOffset(); offset++) {
            if (log.batchAt(offset) != null && !log.isCompactedAnywhere(offset)
                    && !triedToAccept.contains(offset) && !deadLetters.contains(offset))
                throw new AssertionError("record " + offset + " is lost");
        }
    }

    private void requireAllFreed() {
        shard.run(() -> leaders.forEach(each -> each.end(Errors.NOT_LEADER_OR_FOLLOWER)));
        scheduler.runForMs(10_000, MAX_STEPS);
        if (budget.usedBytes() != 0 || decoders.usedBytes() != 0 || log.openRegions() != 0)
            throw new AssertionError("leaked: %d bytes of state, %d of records, and %d regions"
                    .formatted(budget.usedBytes(), decoders.usedBytes(), log.openRegions()));
    }

    // ---- the group's configs

    @Override
    public DeliveryRules of(String groupId) {
        return rules;
    }

    @Override
    public boolean isReadCommitted(String groupId) {
        return true;
    }

    @Override
    public OffsetQuery begin(String groupId, long wallMs) {
        return LATEST;
    }
}
