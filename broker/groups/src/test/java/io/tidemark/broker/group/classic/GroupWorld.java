package io.tidemark.broker.group.classic;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.SteppedMachine.Log;
import io.tidemark.broker.group.classic.ModelConsumer.Stage;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredGroup;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A simulation of groups: model consumers, consecutive coordinators, a network that loses, delays and repeats messages,
 * and a log that may refuse appends. After a phase with faults follows one without, at whose end all groups must be
 * stable.
 */
final class GroupWorld {
    static final int SESSION_MS = 6_000;
    private static final int TICK_MS = 100;
    private static final int FAULTS_MS = 120_000;
    private static final int QUIET_MS = 90_000;
    private static final List<String> GROUPS = List.of("ebb", "flood");

    /**
     * A request as it arrives at the coordinator.
     *
     * @param <T> the response
     */
    @FunctionalInterface
    interface Request<T> {
        void put(ClassicGroups groups, Consumer<T> reply, CoordinatorStep<GroupsState, GroupRecord> step);
    }

    private record Event(long atMs, long number, Runnable task) {}

    private record Owned(String group, int generation, int partition) {}

    private final SeededRandomness random;
    private final GroupSettings settings;
    private final List<ModelConsumer> consumers = new ArrayList<>();
    private final PriorityQueue<Event> events = new PriorityQueue<>(
            (one, other) -> one.atMs() != other.atMs()
                    ? Long.compare(one.atMs(), other.atMs())
                    : Long.compare(one.number(), other.number()));
    private final Map<Owned, String> owners = new HashMap<>();

    /** The newest generation of each group of which a member has received its partitions. */
    private final Map<String, Integer> newestGenerations = new HashMap<>();
    private final Set<ResponseHolder<?>> open = new HashSet<>();
    private GroupsState left = GroupsState.EMPTY;
    private @Nullable ClassicGroupsFixture fixture;
    private long nowMs;
    private long numbers;
    private boolean isQuiet;

    GroupWorld(long seed) {
        random = new SeededRandomness(seed);
        settings = ClassicGroupsFixture.settings(random.nextInt(4) * 1_000, 100);
        int count = 1 + random.nextInt(8);
        for (int i = 0; i < count; i++)
            consumers.add(new ModelConsumer(this, GROUPS.get(random.nextInt(GROUPS.size())),
                    random.oneIn(3) ? "static-" + i : null, random.nextInt(10),
                    3_000 + random.nextInt(10_000)));
    }

    long nowMs() {
        return nowMs;
    }

    /** The number of partitions that were assigned, over all generations. */
    int shares() {
        return owners.size();
    }

    void later(long delayMs, Runnable task) {
        events.add(new Event(nowMs + delayMs, numbers++, task));
    }

    void run() {
        for (nowMs = 0; nowMs < FAULTS_MS; nowMs += TICK_MS) {
            if (random.oneIn(10))
                injectFault();
            tick();
        }
        endFaults();
        passMs(QUIET_MS);
        GROUPS.forEach(this::requireStable);
        if (!open.isEmpty())
            throw new AssertionError(open.size() + " requests were never answered");
        requireFailoverWithoutRebalance();
    }

    private void passMs(long ms) {
        for (long untilMs = nowMs + ms; nowMs < untilMs; nowMs += TICK_MS)
            tick();
    }

    private void tick() {
        if (fixture != null)
            fixture.machine.passMs(nowMs - fixture.machine.nowMs());
        for (Event next = events.peek(); next != null && next.atMs() <= nowMs; next = events.peek()) {
            events.remove();
            next.task().run();
        }
        consumers.forEach(ModelConsumer::act);
    }

    // ---- faults

    private void injectFault() {
        ModelConsumer one = consumers.get(random.nextInt(consumers.size()));
        switch (random.nextInt(12)) {
            case 0, 1, 2, 3 -> {
                if (!one.isUp())
                    one.start();
            }
            case 4 -> one.die();
            case 5 -> one.close();
            case 6 -> one.pause(nowMs + random.nextInt(3 * SESSION_MS));
            case 7 -> moveCoordinator();
            default -> injectLogFault();
        }
    }

    private void moveCoordinator() {
        if (fixture == null) {
            fixture = new ClassicGroupsFixture(settings, left, nowMs);
            return;
        }
        left = fixture.machine.survivors(random.nextInt(4));
        fixture.machine.end(Errors.NOT_COORDINATOR);
        fixture = null;
        if (!open.isEmpty())
            throw new AssertionError(open.size() + " requests heard nothing of the end");
    }

    private void injectLogFault() {
        if (fixture == null) {
            moveCoordinator();
            return;
        }
        switch (random.nextInt(8)) {
            case 0 -> fixture.machine.log(Log.WAITS);
            case 1 -> fixture.machine.refuseWith(Errors.COORDINATOR_NOT_AVAILABLE);
            case 2 -> fixture.machine.refuseWith(Errors.MESSAGE_TOO_LARGE);
            case 3 -> fixture.machine.timeOut();
            case 4, 5 -> fixture.machine.commitOne();
            default -> {
                fixture.machine.commit();
                fixture.machine.log(Log.COMMITS);
            }
        }
    }

    private void endFaults() {
        isQuiet = true;
        if (fixture == null)
            moveCoordinator();
        if (fixture != null) {
            fixture.machine.commit();
            fixture.machine.log(Log.COMMITS);
        }
        consumers.forEach(each -> each.pause(nowMs));
    }

    // ---- the network

    /**
     * Sends a request. It and its response may be lost, delayed or repeated.
     *
     * @param refusal creates the response when there is no coordinator
     */
    <T> void send(Request<T> request, Function<Errors, T> refusal, Consumer<T> onAnswer) {
        int copies = isQuiet || !random.oneIn(15) ? 1 : random.nextInt(2) * 2;
        for (int i = 0; i < copies; i++)
            later(delayMs(), () -> deliver(request, refusal, answer -> {
                if (isQuiet || !random.oneIn(20))
                    later(delayMs(), () -> onAnswer.accept(answer));
            }));
    }

    private int delayMs() {
        return isQuiet || !random.oneIn(10) ? random.nextInt(TICK_MS) : random.nextInt(10_000);
    }

    private <T> void deliver(Request<T> request, Function<Errors, T> refusal, Consumer<T> back) {
        if (fixture == null) {
            back.accept(refusal.apply(Errors.NOT_COORDINATOR));
            return;
        }
        ResponseHolder<T> responseHolder = new ResponseHolder<>();
        open.add(responseHolder);
        ClassicGroups groups = fixture.groups;
        fixture.machine.step(step -> request.put(groups, given -> {
            responseHolder.accept(given);
            open.remove(responseHolder);
            back.accept(given);
        }, step));
    }

    // ---- invariants

    /** Fails if another member has owned one of these partitions in that generation. */
    void owns(String group, int generation, String owner, byte[] partitions) {
        newestGenerations.merge(group, generation, Math::max);
        for (byte partition : partitions) {
            String other = owners.put(new Owned(group, generation, partition), owner);
            if (other != null && !other.equals(owner))
                throw new AssertionError(
                        "partition " + partition + " of " + group + " in generation " + generation
                                + " belongs to " + other + " and to " + owner);
        }
    }

    /**
     * Fails if offsets were accepted from a generation whose partitions may have other owners by now: they would take
     * back what those have committed.
     */
    void committed(String group, int generation) {
        int newest = newestGenerations.getOrDefault(group, 0);
        if (generation < newest)
            throw new AssertionError(
                    group + " takes offsets of generation " + generation + " in generation " + newest);
    }

    /** After a failover all consumers must continue in the same generation, since the log has all that matters. */
    private void requireFailoverWithoutRebalance() {
        List<Integer> before = consumers.stream().map(ModelConsumer::generation).toList();
        moveCoordinator();
        moveCoordinator();
        passMs(2 * SESSION_MS);
        GROUPS.forEach(this::requireStable);
        List<Integer> after = consumers.stream().map(ModelConsumer::generation).toList();
        if (!after.equals(before))
            throw new AssertionError("a new coordinator made generations " + after + " of " + before);
    }

    private void requireStable(String group) {
        ClassicGroupsFixture current = fixture;
        if (current == null)
            throw new AssertionError("no coordinator");
        DescribedGroup described = current
                .ask(step -> current.groups.describe(group, (short) 5, step));
        Set<String> members = new HashSet<>();
        for (DescribedGroupMember member : described.members())
            members.add(member.memberId());
        Set<String> living = new HashSet<>();
        for (ModelConsumer consumer : consumers)
            if (consumer.group().equals(group) && consumer.isUp()) {
                living.add(consumer.memberId());
                if (consumer.stage() != Stage.IN)
                    throw new AssertionError(consumer.memberId() + " is still " + consumer.stage());
            }
        if (!members.equals(living))
            throw new AssertionError(group + " has the members " + members + ", alive are " + living);
        StoredGroup stored = current.machine.committed().group(group);
        if (stored != null && stored.members().size() != living.size())
            throw new AssertionError(group + " is stored as " + stored + ", alive are " + living);
        boolean rests = living.isEmpty()
                ? Set.of("Empty", "Dead").contains(described.groupState())
                : described.groupState().equals("Stable");
        if (!rests)
            throw new AssertionError(group + " is still " + described.groupState());
    }
}
