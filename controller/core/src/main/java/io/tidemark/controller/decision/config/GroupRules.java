package io.tidemark.controller.decision.config;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.GroupConfigKeys;
import io.tidemark.common.config.key.GroupKeys;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.config.key.ShareGroupKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Validates the configs of a group together, and against the limits that the brokers set for groups. */
final class GroupRules {
    /**
     * A group's key and the node's keys for its limits.
     *
     * @param min empty if there is no lower limit
     */
    private record Limits(ConfigKey<Integer> key, Optional<ConfigKey<Integer>> min,
            ConfigKey<Integer> max) {
        Limits(ConfigKey<Integer> key, ConfigKey<Integer> min, ConfigKey<Integer> max) {
            this(key, Optional.of(min), max);
        }
    }

    /** The heartbeat interval must be shorter than the session timeout. */
    private record Session(ConfigKey<Integer> heartbeat, ConfigKey<Integer> timeout) {}

    private static final List<Limits> LIMITS = List.of(
            new Limits(GroupConfigKeys.CONSUMER_SESSION_TIMEOUT_MS,
                    GroupKeys.GROUP_CONSUMER_MIN_SESSION_TIMEOUT_MS,
                    GroupKeys.GROUP_CONSUMER_MAX_SESSION_TIMEOUT_MS),
            new Limits(GroupConfigKeys.CONSUMER_HEARTBEAT_INTERVAL_MS,
                    GroupKeys.GROUP_CONSUMER_MIN_HEARTBEAT_INTERVAL_MS,
                    GroupKeys.GROUP_CONSUMER_MAX_HEARTBEAT_INTERVAL_MS),
            new Limits(GroupConfigKeys.CONSUMER_ASSIGNMENT_INTERVAL_MS,
                    GroupKeys.GROUP_CONSUMER_MIN_ASSIGNMENT_INTERVAL_MS,
                    GroupKeys.GROUP_CONSUMER_MAX_ASSIGNMENT_INTERVAL_MS),
            new Limits(GroupConfigKeys.SHARE_SESSION_TIMEOUT_MS,
                    ShareGroupKeys.GROUP_SHARE_MIN_SESSION_TIMEOUT_MS,
                    ShareGroupKeys.GROUP_SHARE_MAX_SESSION_TIMEOUT_MS),
            new Limits(GroupConfigKeys.SHARE_HEARTBEAT_INTERVAL_MS,
                    ShareGroupKeys.GROUP_SHARE_MIN_HEARTBEAT_INTERVAL_MS,
                    ShareGroupKeys.GROUP_SHARE_MAX_HEARTBEAT_INTERVAL_MS),
            new Limits(GroupConfigKeys.SHARE_ASSIGNMENT_INTERVAL_MS,
                    ShareGroupKeys.GROUP_SHARE_MIN_ASSIGNMENT_INTERVAL_MS,
                    ShareGroupKeys.GROUP_SHARE_MAX_ASSIGNMENT_INTERVAL_MS),
            new Limits(GroupConfigKeys.SHARE_RECORD_LOCK_DURATION_MS,
                    ShareGroupKeys.GROUP_SHARE_MIN_RECORD_LOCK_DURATION_MS,
                    ShareGroupKeys.GROUP_SHARE_MAX_RECORD_LOCK_DURATION_MS),
            new Limits(GroupConfigKeys.SHARE_DELIVERY_COUNT_LIMIT,
                    ShareGroupKeys.GROUP_SHARE_MIN_DELIVERY_COUNT_LIMIT,
                    ShareGroupKeys.GROUP_SHARE_MAX_DELIVERY_COUNT_LIMIT),
            new Limits(GroupConfigKeys.SHARE_PARTITION_MAX_RECORD_LOCKS,
                    ShareGroupKeys.GROUP_SHARE_MIN_PARTITION_MAX_RECORD_LOCKS,
                    ShareGroupKeys.GROUP_SHARE_MAX_PARTITION_MAX_RECORD_LOCKS),
            new Limits(GroupConfigKeys.STREAMS_SESSION_TIMEOUT_MS,
                    ShareGroupKeys.GROUP_STREAMS_MIN_SESSION_TIMEOUT_MS,
                    ShareGroupKeys.GROUP_STREAMS_MAX_SESSION_TIMEOUT_MS),
            new Limits(GroupConfigKeys.STREAMS_HEARTBEAT_INTERVAL_MS,
                    ShareGroupKeys.GROUP_STREAMS_MIN_HEARTBEAT_INTERVAL_MS,
                    ShareGroupKeys.GROUP_STREAMS_MAX_HEARTBEAT_INTERVAL_MS),
            new Limits(GroupConfigKeys.STREAMS_ASSIGNMENT_INTERVAL_MS,
                    ShareGroupKeys.GROUP_STREAMS_MIN_ASSIGNMENT_INTERVAL_MS,
                    ShareGroupKeys.GROUP_STREAMS_MAX_ASSIGNMENT_INTERVAL_MS),
            new Limits(GroupConfigKeys.STREAMS_NUM_STANDBY_REPLICAS, Optional.empty(),
                    ShareGroupKeys.GROUP_STREAMS_MAX_STANDBY_REPLICAS),
            new Limits(GroupConfigKeys.STREAMS_NUM_WARMUP_REPLICAS, Optional.empty(),
                    ShareGroupKeys.GROUP_STREAMS_MAX_WARMUP_REPLICAS));

    private static final List<Session> SESSIONS = List.of(
            new Session(GroupConfigKeys.CONSUMER_HEARTBEAT_INTERVAL_MS,
                    GroupConfigKeys.CONSUMER_SESSION_TIMEOUT_MS),
            new Session(GroupConfigKeys.SHARE_HEARTBEAT_INTERVAL_MS,
                    GroupConfigKeys.SHARE_SESSION_TIMEOUT_MS),
            new Session(GroupConfigKeys.STREAMS_HEARTBEAT_INTERVAL_MS,
                    GroupConfigKeys.STREAMS_SESSION_TIMEOUT_MS));

    private GroupRules() {}

    /** Returns what is invalid, in a sentence; empty if nothing is. */
    static Optional<String> problem(Map<String, String> group, NodeConfig node) {
        for (Limits limits : LIMITS) {
            Optional<String> problem = choiceProblem(limits, group, node);
            if (problem.isPresent())
                return problem;
        }
        for (Session session : SESSIONS) {
            int heartbeatMs = value(session.heartbeat(), group, node);
            int timeoutMs = value(session.timeout(), group, node);
            if (heartbeatMs >= timeoutMs)
                return Optional.of(session.heartbeat() + " is " + heartbeatMs + ", but must be below "
                        + session.timeout() + ", which is " + timeoutMs
                        + ": lower the first or raise the second.");
        }
        return Optional.empty();
    }

    private static Optional<String> choiceProblem(Limits limits, Map<String, String> group,
            NodeConfig node) {
        if (!group.containsKey(limits.key().name()))
            return Optional.empty();
        int value = value(limits.key(), group, node);
        int min = limits.min().map(node::get).orElse(0);
        int max = node.get(limits.max());
        if (value >= min && value <= max)
            return Optional.empty();
        return Optional.of(limits.key() + " is " + value + ", but the brokers let groups choose from " + min
                + " to " + max + " (" + limits.min().map(key -> key + ", ").orElse("") + limits.max() + ").");
    }

    /** Returns the group's value; if there is none that can be parsed, the broker's. */
    private static int value(ConfigKey<Integer> key, Map<String, String> group, NodeConfig node) {
        String text = group.get(key.name());
        if (text != null && key.parse(text) instanceof Parsed.Good<Integer>(Integer value))
            return value;
        return key.synonym().map(node::get).orElseThrow();
    }
}
