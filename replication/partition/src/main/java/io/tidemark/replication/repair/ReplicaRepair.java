package io.tidemark.replication.repair;

import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Backoff;
import io.tidemark.replication.log.LogRestoration;
import io.tidemark.replication.record.Damage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs the damaged places of a replica's log with batches of other replicas, one place at a time. Readers that meet
 * damage wait for the repair like for new records; they get an error only if no replica has an intact copy. Owned by
 * the shard.
 */
public final class ReplicaRepair {
    /** How many damaged places are known at once. Others are found again later. */
    static final int MAX_PLACES = 1_000;

    /** How long to wait before another attempt while no replica can be reached, at first and at most. */
    static final int FIRST_RETRY_MS = 250;
    static final int MAX_RETRY_MS = 30_000;

    /** How long to wait before another attempt if no replica has an intact copy. */
    static final long NO_COPY_RETRY_MS = 600_000;

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRepair.class);

    /** The log has a line for each damage and each repair, but not more than these within a minute. */
    private static final int MAX_LINES = 40;
    private static final long LINES_MS = 60_000;

    private final RepairPorts ports;
    private final List<DamagedPlace> places = new ArrayList<>(0);
    private @Nullable RepairedReplica host;

    /** Invariants: at most one attempt runs, and only while the replica {@link #isBusy}. */
    private @Nullable RepairAttempt running;

    /** Whether the replica has one of the shard's slots, or waits for one. Invariant: it releases the slot once. */
    private boolean isBusy;

    private boolean isPaused;
    private boolean isStopped;
    private boolean isReported;
    private Shard.@Nullable Timer timer;
    private long timerDueMs;
    private int lines;
    private long linesSinceMs;

    /** A damage that a reader has met, and that was not found again. */
    private @Nullable DamagedPlace vanished;

    /** Creates a repair that does nothing before {@link #begin}. */
    public ReplicaRepair(RepairPorts ports) {
        this.ports = ports;
    }

    /** Begins with the damage that recovery has found. */
    public void begin(RepairedReplica replica) {
        host = replica;
        LogRestoration restoration = new LogRestoration(replica.log());
        for (Damage each : restoration.takeRecoveredDamage())
            add(new DamagedPlace(each, true));
        Damage lostStart = restoration.lostStart();
        if (lostStart != null)
            add(new DamagedPlace(lostStart, false));
        if (!places.isEmpty()) {
            report(replica);
            step();
        }
    }

    /** Whether a repair may change the log now. */
    public boolean isRunning() {
        return isBusy;
    }

    // ---- damage

    /**
     * Starts the repair of a damage that a reader has met.
     *
     * @return whether the reader is to wait until it is woken; else no replica has an intact copy
     */
    public boolean isAwaited(Damage damage) {
        if (ports.source().equals(RepairSource.NONE) || isStopped)
            return false;
        DamagedPlace place = findOrAdd(damage);
        if (place != null && place.isHopeless() && place.dueMs > ports.nowMs())
            return false;
        step();
        return true;
    }

    /** Repairs a damage, and reports the outcome of the next attempt. */
    public void repair(Damage damage, Consumer<RepairOutcome> listener) {
        DamagedPlace place = isStopped ? null : findOrAdd(damage);
        if (place == null || !places.contains(place)) {
            listener.accept(place == null ? RepairOutcome.UNAVAILABLE : RepairOutcome.INTACT);
            return;
        }
        if (place.outcome != null && place.dueMs > ports.nowMs() && running == null)
            place.dueMs = ports.nowMs();
        place.listeners.add(listener);
        step();
    }

    private @Nullable DamagedPlace findOrAdd(Damage damage) {
        for (DamagedPlace each : places) {
            if (each.contains(damage))
                return each;
        }
        DamagedPlace before = vanished;
        boolean isAgain = before != null && before.contains(damage)
                && ports.nowMs() < before.dueMs;
        if (isAgain)
            return before;
        return add(new DamagedPlace(damage, false));
    }

    private @Nullable DamagedPlace add(DamagedPlace place) {
        if (places.size() >= MAX_PLACES && !places.removeIf(each -> each.outcome == RepairOutcome.NO_COPY))
            return null;
        places.add(place);
        if (mayLog())
            LOG.warn("Damage: {}", place.damage);
        return place;
    }

    /** Whether the log may have another line about damage or a repair now. */
    private boolean mayLog() {
        long now = ports.nowMs();
        if (lines == 0 || now - linesSinceMs > LINES_MS) {
            lines = 0;
            linesSinceMs = now;
        }
        return lines++ < MAX_LINES;
    }

    // ---- attempts

    private void step() {
        RepairedReplica replica = host;
        DamagedPlace due = firstDue();
        if (replica == null || due == null || !mayStep(replica))
            return;
        if (!replica.mayRepair()) {
            stepIn(FIRST_RETRY_MS);
            return;
        }
        isBusy = true;
        ports.slots().acquire(() -> replica.whenFree(() -> attempt(replica, due)));
    }

    private boolean mayStep(RepairedReplica replica) {
        return !isBusy && !isPaused && !isStopped && !replica.log().isOffline();
    }

    private @Nullable DamagedPlace firstDue() {
        long now = ports.nowMs();
        for (DamagedPlace each : places) {
            if (each.dueMs <= now)
                return each;
        }
        return null;
    }

    private void attempt(RepairedReplica replica, DamagedPlace place) {
        if (running != null || !isBusy)
            throw replica.fault("begins a second attempt, or one without a slot");
        if (isPaused || isStopped) {
            free(replica);
            return;
        }
        RepairAttempt begun = new RepairAttempt(replica, ports.source(), place, this::mayLog,
                outcome -> ended(replica, place, outcome));
        running = begun;
        begun.begin();
    }

    private void free(RepairedReplica replica) {
        if (!isBusy)
            throw replica.fault("releases its slot twice");
        running = null;
        isBusy = false;
        ports.slots().release();
    }

    private static RepairOutcome confirmed(DamagedPlace place, RepairOutcome outcome) {
        boolean isLastTry = place.isLastTry();
        if (outcome == RepairOutcome.NO_COPY)
            place.withoutCopy++;
        return outcome == RepairOutcome.NO_COPY && !isLastTry ? RepairOutcome.UNAVAILABLE : outcome;
    }

    private void ended(RepairedReplica replica, DamagedPlace place, RepairOutcome last) {
        RepairOutcome outcome = confirmed(place, last);
        free(replica);
        place.report(outcome);
        long delayMs = switch (outcome) {
            case HEALED -> 0;
            case INTACT -> MAX_RETRY_MS;
            case NO_COPY -> NO_COPY_RETRY_MS;
            case UNAVAILABLE -> Backoff.doubledMs(FIRST_RETRY_MS, MAX_RETRY_MS, place.unavailable++);
        };
        place.dueMs = ports.nowMs() + delayMs;
        if (LOG.isDebugEnabled())
            LOG.debug("The repair of {} counts as {}; {} attempts have found no copy; backoff {} ms",
                    replica.partition(), outcome, place.withoutCopy, delayMs);
        if (outcome == RepairOutcome.HEALED || outcome == RepairOutcome.INTACT)
            places.remove(place);
        if (outcome == RepairOutcome.INTACT)
            vanished = place;
        if (place.rest != null)
            findOrAdd(place.rest);
        report(replica);
        replica.repaired();
        step();
        scheduleNext();
    }

    private void scheduleNext() {
        RepairedReplica replica = host;
        if (replica == null || places.isEmpty() || !mayStep(replica))
            return;
        long next = Long.MAX_VALUE;
        for (DamagedPlace each : places) next = Math.min(next, each.dueMs);
        stepIn(Math.clamp(next - ports.nowMs(), replica.mayRepair() ? 1 : FIRST_RETRY_MS, NO_COPY_RETRY_MS));
    }

    private void stepIn(long ms) {
        long dueMs = ports.nowMs() + ms;
        if (timer != null && timerDueMs <= dueMs)
            return;
        if (timer != null)
            timer.cancel();
        timerDueMs = dueMs;
        timer = ports.shard().schedule(ms, () -> {
            timer = null;
            step();
            scheduleNext();
        });
    }

    /** Called when the log has begun to delete records: their damage does not matter any more. */
    public void onDeleted() {
        RepairedReplica replica = host;
        if (replica != null && !places.isEmpty())
            report(replica);
    }

    /** Reports whether there is damage that was not repaired at once. */
    private void report(RepairedReplica replica) {
        places.removeIf(each -> each.isDeleted(replica.log().logStartOffset()));
        boolean isDamaged = false;
        for (DamagedPlace each : places) isDamaged |= each.isRecovered || each.outcome != null;
        if (isDamaged == isReported || isStopped)
            return;
        isReported = isDamaged;
        ports.damages().onDamage(replica.partition(), isDamaged);
    }

    // ---- rules with other jobs

    public void pause(Runnable whenPaused) {
        isPaused = true;
        RepairAttempt now = running;
        if (now == null) {
            whenPaused.run();
            return;
        }
        now.stop(() -> {
            if (now.equals(running)) // else an earlier pause has freed its slot
                free(Objects.requireNonNull(host));
            whenPaused.run();
        });
    }

    public void resume() {
        isPaused = false;
        step();
        scheduleNext();
    }

    public void stop(Runnable whenStopped) {
        isStopped = true;
        pause(() -> {
            for (DamagedPlace each : List.copyOf(places)) each.report(RepairOutcome.UNAVAILABLE);
            places.clear();
            whenStopped.run();
        });
    }
}
