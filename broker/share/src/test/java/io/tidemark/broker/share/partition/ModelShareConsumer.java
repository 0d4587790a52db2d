package io.tidemark.broker.share.partition;

import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A consumer of a share group that accepts, releases and rejects records, forgets some, and dies. */
final class ModelShareConsumer {
    private static final List<AcknowledgeType> FAULTY = List.of(AcknowledgeType.ACCEPT,
            AcknowledgeType.ACCEPT, AcknowledgeType.ACCEPT, AcknowledgeType.RELEASE,
            AcknowledgeType.REJECT, AcknowledgeType.RENEW, AcknowledgeType.RETURN);

    private final SharePartitionWorld world;
    private final SeededRandomness random;
    private final List<AcquiredRange> held = new ArrayList<>();
    private @Nullable SharePartition leader;
    private long session;
    private boolean isWaiting;
    private long busyUntilMs;

    ModelShareConsumer(SharePartitionWorld world, SeededRandomness random) {
        this.world = world;
        this.random = random;
    }

    void act() {
        if (world.nowMs() < busyUntilMs)
            return;
        if (!world.isQuiet() && random.oneIn(25))
            busyUntilMs = world.nowMs() + random.nextInt(30_000);
        else if (!world.isQuiet() && random.oneIn(25))
            close();
        else if (!held.isEmpty())
            acknowledge();
        else if (!isWaiting)
            take();
    }

    private void close() {
        SharePartition at = leader;
        if (at == null)
            return;
        world.left(session);
        at.leave(session);
        at.awaitNoMore(this::take);
        leader = null;
        held.clear();
        isWaiting = false;
    }

    private void take() {
        isWaiting = false;
        SharePartition at = leader;
        if (at == null) {
            at = world.leader();
            leader = at;
            session = world.nextSession();
        }
        at.join(session);
        SessionHoldings holdings = at.holdings(session);
        if (holdings.mustAcknowledgeFirst())
            return;
        Acquisition wish = new Acquisition(session, 1 + random.nextInt(12), random.oneIn(2),
                1 + random.nextInt(5), true, holdings.isLastDeliveryDue());
        TakenRecords taken = at.take(wish, ModelSourceLog.BATCH_BYTES * (1 + random.nextInt(4)));
        if (taken == null) {
            isWaiting = true;
            long waitingSession = session;
            at.awaitMore(() -> {
                if (waitingSession == session)
                    isWaiting = false;
            });
        } else if (taken.error() != Errors.NONE)
            close();
        else if (!taken.isDeferred()) {
            world.acquired(at, session, wish, taken);
            held.addAll(taken.acquired());
        }
    }

    private void acknowledge() {
        SharePartition at = leader;
        if (at == null)
            return;
        AcquiredRange range = held.removeFirst();
        long last = range.first() + random.nextInt((int) range.count());
        if (last < range.last())
            held.addFirst(new AcquiredRange(last + 1, range.last(), range.deliveryCount()));
        AcknowledgeType type = world.isQuiet() ? AcknowledgeType.ACCEPT
                : FAULTY.get(random.nextInt(FAULTY.size()));
        if (type == AcknowledgeType.RENEW)
            held.add(new AcquiredRange(range.first(), last, range.deliveryCount()));
        Acknowledgement said = new Acknowledgement(range.first(), last, type);
        world.acknowledging(session, said);
        long sentMs = world.nowMs();
        at.acknowledge(session, List.of(said), error -> world.acknowledged(said, sentMs, error));
    }
}
