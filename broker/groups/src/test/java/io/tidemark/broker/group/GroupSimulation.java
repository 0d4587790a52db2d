package io.tidemark.broker.group;

import io.tidemark.broker.group.member.SenderIdentity.Roster;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A simulation of a group whose members send heartbeats, with a {@link MovingCoordinator}. After a phase with faults
 * follows one without, at whose end the group must have come to rest.
 *
 * @param <T> what a member can have, such as a set of partitions
 * @param <M> a member
 */
public abstract class GroupSimulation<T, M extends HeartbeatingMember<T>> {
    private static final int FAULTS_MS = 240_000;
    private static final int QUIET_MS = 180_000;

    private record Owned(int epoch, Object part) {}

    private final SeededRandomness random;
    private final MetadataCache metadata;
    private final MovingCoordinator coordinator;
    private final List<M> members = new ArrayList<>();
    private final Map<Owned, String> owners = new HashMap<>();

    protected GroupSimulation(SeededRandomness random, MetadataCache metadata) {
        this.random = random;
        this.metadata = metadata;
        coordinator = new MovingCoordinator(random, metadata);
    }

    public final SeededRandomness random() {
        return random;
    }

    protected final MetadataCache metadata() {
        return metadata;
    }

    public final MovingCoordinator coordinator() {
        return coordinator;
    }

    protected final void add(M member) {
        members.add(member);
    }

    protected final List<M> living() {
        return members.stream().filter(HeartbeatingMember::isUp).toList();
    }

    public final long nowMs() {
        return coordinator.nowMs();
    }

    /** The number of partitions or active tasks that were assigned, over all epochs. */
    public int assignments() {
        return owners.size();
    }

    public final void run() {
        try {
            runPhases();
        } catch (AssertionError failure) {
            throw new AssertionError("at " + nowMs() + " ms: " + failure.getMessage(), failure);
        }
    }

    private void runPhases() {
        while (nowMs() < FAULTS_MS) {
            if (random.oneIn(15))
                injectFault();
            tick();
        }
        coordinator.endFaults();
        members.forEach(each -> each.pause(nowMs()));
        while (nowMs() < FAULTS_MS + QUIET_MS)
            tick();
        coordinator.requireAnswers();
        if (living().isEmpty())
            return;
        requireRest();
        if (living().stream().map(HeartbeatingMember::epoch).distinct().count() > 1)
            throw new AssertionError("epochs differ");
    }

    private void tick() {
        coordinator.tick();
        members.forEach(HeartbeatingMember::act);
        if (coordinator.present() != null)
            requireOrder(coordinator.present().machine().newest());
    }

    private void injectFault() {
        M one = members.get(random.nextInt(members.size()));
        switch (random.nextInt(14)) {
            case 0, 1, 2, 3, 4 -> {
                if (!one.isUp())
                    one.start();
            }
            case 5 -> one.die();
            case 6 -> one.close();
            case 7 -> one.pause(nowMs() + random.nextInt(60_000));
            case 8 -> coordinator.move();
            case 9 -> injectChange(one);
            default -> coordinator.injectLogFault();
        }
    }

    /** Changes the topics, or something else that only this kind of group has. */
    protected abstract void injectChange(M one);

    // ---- invariants

    /** Fails if the newest state is not allowed. */
    protected void requireOrder(GroupsState newest) {}

    /** Fails if the living members do not have all that they should. */
    protected abstract void requireRest();

    /** Returns the group; null if it does not exist, or if its members may share everything. */
    protected abstract @Nullable Roster group(GroupsState newest);

    /** Returns the parts that no other member may have. */
    protected abstract Set<?> exclusive(T owned);

    /** Fails if another member has been given the same in that epoch, or works on it now with the group's consent. */
    final void onGiven(HeartbeatingMember<T> owner, T given) {
        for (Object part : exclusive(given)) {
            String other = owners.put(new Owned(owner.epoch(), part), owner.identity());
            if (other != null && !other.equals(owner.identity()))
                throw new AssertionError(part + " in epoch " + owner.epoch() + " belongs to " + other
                        + " and to " + owner.identity());
            for (M each : members) {
                if (!each.equals(owner) && exclusive(each.owned()).contains(part) && isMember(each)
                        && isMember(owner))
                    throw new AssertionError(owner.identity() + " is given " + part + " while "
                            + each.identity() + " works on it");
            }
        }
    }

    /** Whether the group takes it for a member in its present epoch. */
    private boolean isMember(HeartbeatingMember<T> one) {
        Roster group = coordinator.present() == null ? null
                : group(coordinator.present().machine().newest());
        return group != null && group.hasMember(one.memberId())
                && group.memberEpoch(one.memberId()) == one.epoch();
    }
}
