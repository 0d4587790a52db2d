package io.tidemark.broker.group;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.SteppedMachine.Log;
import io.tidemark.broker.group.share.ShareStateRequest;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.sim.SeededRandomness;
import java.util.HashSet;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive coordinators of a group, with a log that may refuse appends, behind a network that loses, delays and
 * repeats messages. After a phase with faults follows one without.
 */
public final class MovingCoordinator {
    public static final int TICK_MS = 100;

    /** Handles a request on the present coordinator. */
    @FunctionalInterface
    public interface Handler<R> {
        void handle(GroupStateMachine groups, Consumer<R> callback,
                CoordinatorStep<GroupsState, GroupRecord> step);
    }

    private record Event(long atMs, long number, Runnable task) {}

    private final SeededRandomness random;
    private final MetadataCache metadata;
    private Consumer<ShareStateRequest> states = _ -> {};
    private final PriorityQueue<Event> events = new PriorityQueue<>(
            (one, other) -> one.atMs() != other.atMs() ? Long.compare(one.atMs(), other.atMs())
                    : Long.compare(one.number(), other.number()));
    private final Set<Object> open = new HashSet<>();
    private GroupsState left = GroupsState.EMPTY;
    private @Nullable SteppedGroups present;
    private long nowMs;
    private long numbers;
    private boolean isQuiet;

    public MovingCoordinator(SeededRandomness random, MetadataCache metadata) {
        this.random = random;
        this.metadata = metadata;
    }

    /** Sets what gets the requests of share groups, before the first coordinator starts. */
    public void storeStates(Consumer<ShareStateRequest> newest) {
        states = newest;
    }

    /** Whether the phase with faults is over. */
    public boolean isQuiet() {
        return isQuiet;
    }

    public long nowMs() {
        return nowMs;
    }

    /** The present coordinator; null while there is none. */
    public @Nullable SteppedGroups present() {
        return present;
    }

    /** Lets time pass, and delivers what is due. */
    public void tick() {
        if (present != null)
            present.machine().passMs(nowMs - present.machine().nowMs());
        for (Event next = events.peek(); next != null && next.atMs() <= nowMs; next = events.peek()) {
            events.remove();
            next.task().run();
        }
        nowMs += TICK_MS;
    }

    // ---- faults

    /** Ends the present coordinator, or starts the next one. */
    public void move() {
        if (present == null) {
            present = SteppedGroups.start(metadata, left, nowMs, states);
            return;
        }
        left = present.machine().survivors(random.nextInt(4));
        present.machine().end(Errors.NOT_COORDINATOR);
        present = null;
        requireAnswers();
    }

    public void injectLogFault() {
        if (present == null) {
            move();
            return;
        }
        switch (random.nextInt(7)) {
            case 0 -> present.machine().log(Log.WAITS);
            case 1 -> present.machine().refuseWith(Errors.COORDINATOR_NOT_AVAILABLE);
            case 2 -> present.machine().timeOut();
            case 3 -> present.machine().commitOne();
            default -> {
                present.machine().commit();
                present.machine().log(Log.COMMITS);
            }
        }
    }

    public void endFaults() {
        isQuiet = true;
        if (present == null)
            move();
        if (present != null) {
            present.machine().commit();
            present.machine().log(Log.COMMITS);
        }
    }

    /** Asks the present coordinator, whose response must come at once; returns null if there is none. */
    public <R> @Nullable R ask(Handler<R> request) {
        AtomicReference<@Nullable R> response = new AtomicReference<>();
        if (present != null)
            deliver(request, response::set);
        return response.get();
    }

    // ---- the network

    /**
     * Sends a request. It and its response may be lost, delayed or repeated.
     *
     * @param away the response while there is no coordinator
     */
    public <R> void send(Handler<R> request, R away, Consumer<R> onResponse) {
        int copies = isQuiet || !random.oneIn(15) ? 1 : random.nextInt(2) * 2;
        for (int i = 0; i < copies; i++)
            later(() -> {
                Consumer<R> back = response -> {
                    if (isQuiet || !random.oneIn(20))
                        later(() -> onResponse.accept(response));
                };
                if (present == null)
                    back.accept(away);
                else
                    deliver(request, back);
            });
    }

    /** Runs a task after a random time. */
    public void later(Runnable task) {
        int delayMs = isQuiet || !random.oneIn(10) ? random.nextInt(TICK_MS) : random.nextInt(10_000);
        events.add(new Event(nowMs + delayMs, numbers++, task));
    }

    private <R> void deliver(Handler<R> request, Consumer<R> back) {
        SteppedGroups coordinator = Objects.requireNonNull(present);
        Object waiting = new Object();
        open.add(waiting);
        coordinator.machine().step(step -> request.handle(coordinator.groups(), response -> {
            if (!open.remove(waiting))
                throw new AssertionError("answered twice: " + response);
            back.accept(response);
        }, step));
    }

    /** Fails if a request has no response. */
    public void requireAnswers() {
        if (!open.isEmpty())
            throw new AssertionError(open.size() + " requests were never answered");
    }
}
