package io.tidemark.broker.group;

import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A member of a group as Kafka's clients are one with the newer protocols: it sends heartbeats, and changes over to what
 * it is given after some work on what it has.
 *
 * @param <T> what a member can have, such as a set of partitions
 */
public abstract class HeartbeatingMember<T> {
    private static final int REQUEST_TIMEOUT_MS = 3_000;
    private static final int RETRY_MS = 500;
    private static final int MAX_WORK_MS = 2_000;

    /**
     * A response to a heartbeat.
     *
     * @param given null if the member keeps what it has
     */
    public record Response<T>(short error, int epoch, int intervalMs, @Nullable T given) {}

    private final GroupSimulation<T, ?> world;
    private final String name;
    private final boolean isStatic;
    private final T nothing;
    private T owned;
    private @Nullable T target;
    private String memberId = "";
    private int epoch;
    private int starts;
    private boolean isUp;
    private long nextMs;
    private long workUntilMs;
    private long sentMs = -1;
    private int requests;
    private boolean mustTellAll;
    private boolean isTellingAll;

    /** @param nothing what a member has that has just started */
    protected HeartbeatingMember(GroupSimulation<T, ?> world, String name, boolean isStatic, T nothing) {
        this.world = world;
        this.name = name;
        this.isStatic = isStatic;
        this.nothing = nothing;
        owned = nothing;
    }

    /**
     * Sends a heartbeat.
     *
     * @param isComplete whether it must have all that the member can tell
     */
    protected abstract void send(boolean isComplete, Consumer<Response<T>> onResponse);

    /** Sends the last heartbeat, with this epoch. */
    protected abstract void sendLeaving(int leavingEpoch);

    /** Called when the member has taken what it was given. */
    protected void onTaken() {}

    public final boolean isUp() {
        return isUp;
    }

    public final int epoch() {
        return epoch;
    }

    /** The id in the present session. */
    public final String memberId() {
        return memberId;
    }

    /** The id that a static member keeps; null for others. */
    protected final @Nullable String instanceId() {
        return isStatic ? name : null;
    }

    /** The same for all sessions that continue each other. */
    final String identity() {
        return isStatic ? name : memberId;
    }

    public final T owned() {
        return owned;
    }

    final void start() {
        isUp = true;
        memberId = name + "-" + starts++;
        rejoin();
    }

    /** The process ends without a word. */
    final void die() {
        isUp = false;
        owned = nothing;
        requests++;
    }

    /** Leaves; a static member for a while, so that it keeps what it has. */
    final void close() {
        if (!isUp)
            return;
        die();
        sendLeaving(isStatic ? -2 : -1);
    }

    final void pause(long untilMs) {
        nextMs = untilMs;
        workUntilMs = untilMs;
    }

    private void rejoin() {
        owned = nothing;
        target = null;
        epoch = 0;
        sentMs = -1;
        requests++;
        nextMs = world.nowMs();
    }

    /** Sends the next heartbeat at once, with all that the member can tell. */
    protected final void tellAll() {
        mustTellAll = true;
        nextMs = world.nowMs();
    }

    final void act() {
        if (!isUp)
            return;
        // While it says what it has, nothing is added to that: the response may take away what it is about to take. Kafka's
        // clients do not wait, so that for a moment two of them may work on the same.
        if (target != null && world.nowMs() >= workUntilMs && (sentMs < 0 || !isTellingAll)) {
            if (!target.equals(owned)) {
                owned = target;
                onTaken();
                tellAll();
            }
            target = null;
        }
        if (sentMs >= 0 && world.nowMs() - sentMs > REQUEST_TIMEOUT_MS) {
            sentMs = -1;
            tellAll();
        }
        if (sentMs < 0 && world.nowMs() >= nextMs)
            heartbeat();
    }

    private void heartbeat() {
        isTellingAll = mustTellAll || epoch == 0;
        mustTellAll = false;
        sentMs = world.nowMs();
        int number = ++requests;
        send(isTellingAll, response -> {
            if (isUp && number == requests)
                onResponse(response);
        });
    }

    private void onResponse(Response<T> response) {
        sentMs = -1;
        switch (Errors.forCode(response.error())) {
            case NONE -> accept(response);
            case FENCED_MEMBER_EPOCH, UNKNOWN_MEMBER_ID, GROUP_ID_NOT_FOUND -> rejoin();
            case FENCED_INSTANCE_ID -> die();
            default -> {
                mustTellAll = true;
                nextMs = world.nowMs() + RETRY_MS;
            }
        }
    }

    private void accept(Response<T> response) {
        epoch = response.epoch();
        nextMs = world.nowMs() + response.intervalMs();
        if (response.given() == null)
            return;
        world.onGiven(this, response.given());
        target = response.given();
        workUntilMs = world.nowMs() + world.random().nextInt(MAX_WORK_MS);
    }
}
