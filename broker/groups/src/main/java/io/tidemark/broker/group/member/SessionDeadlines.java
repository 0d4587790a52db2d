package io.tidemark.broker.group.member;

import io.tidemark.broker.coordinator.CoordinatorStep;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * When the sessions of members expire. A heartbeat only notes the time, which is cheap; the timer finds the member
 * alive, and is then set again.
 */
public final class SessionDeadlines {
    private final BiFunction<String, String, ?> timer;
    private final Map<String, Map<String, Long>> untilMs = new HashMap<>();

    /** @param timer returns the name of the timer for the session of a member of a group */
    public SessionDeadlines(BiFunction<String, String, ?> timer) {
        this.timer = timer;
    }

    /** The number of members of a group that have sessions. */
    public int count(String groupId) {
        return untilMs.getOrDefault(groupId, Map.of()).size();
    }

    public boolean has(String groupId, String memberId) {
        return untilMs.getOrDefault(groupId, Map.of()).containsKey(memberId);
    }

    public void renew(String groupId, String memberId, int timeoutMs, CoordinatorStep<?, ?> step) {
        Long before = untilMs.computeIfAbsent(groupId, _ -> new HashMap<>()).put(memberId,
                step.nowMs() + timeoutMs);
        if (before == null)
            step.setTimer(timer.apply(groupId, memberId), timeoutMs);
    }

    public void end(String groupId, String memberId, CoordinatorStep<?, ?> step) {
        Map<String, Long> group = untilMs.get(groupId);
        if (group == null || group.remove(memberId) == null)
            return;
        step.cancelTimer(timer.apply(groupId, memberId));
        if (group.isEmpty())
            untilMs.remove(groupId);
    }

    /** Returns whether a session has expired when its timer runs; otherwise sets the timer again. */
    public boolean hasExpired(String groupId, String memberId, CoordinatorStep<?, ?> step) {
        Long deadlineMs = untilMs.getOrDefault(groupId, Map.of()).get(memberId);
        if (deadlineMs == null)
            return false;
        if (deadlineMs <= step.nowMs())
            return true;
        step.setTimer(timer.apply(groupId, memberId), deadlineMs - step.nowMs());
        return false;
    }
}
