package io.tidemark.common.config;

import static io.tidemark.common.config.key.CompactionKeys.LOG_CLEANER_MAX_COMPACTION_LAG_MS;
import static io.tidemark.common.config.key.CompactionKeys.LOG_CLEANER_MIN_COMPACTION_LAG_MS;
import static io.tidemark.common.config.key.ListenerKeys.MAX_CONNECTIONS_PER_IP;
import static io.tidemark.common.config.key.ListenerKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES;
import static io.tidemark.common.config.key.ListenerKeys.QUEUED_MAX_REQUEST_BYTES;
import static io.tidemark.common.config.key.ListenerKeys.SOCKET_REQUEST_MAX_BYTES;
import static io.tidemark.common.config.key.QuorumKeys.BROKER_HEARTBEAT_INTERVAL_MS;
import static io.tidemark.common.config.key.QuorumKeys.BROKER_SESSION_TIMEOUT_MS;
import static io.tidemark.common.config.key.ReplicationKeys.REPLICA_FETCH_WAIT_MAX_MS;
import static io.tidemark.common.config.key.ReplicationKeys.REPLICA_LAG_TIME_MAX_MS;
import static io.tidemark.common.config.key.ReplicationKeys.REPLICA_SOCKET_TIMEOUT_MS;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ConfigValues;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.FeatureKeys.Order;
import io.tidemark.common.config.key.InternalTopicKeys;
import io.tidemark.common.config.key.LogKeys;
import io.tidemark.common.config.key.NodeKeys;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.config.key.TieringKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks the constraints between the values of a node's file, and adds violations to {@code problems}. */
record CrossChecks(ConfigValues values, List<String> problems) {
    private static final List<Order> ORDERS = List.of(
            new Order(LOG_CLEANER_MIN_COMPACTION_LAG_MS, LOG_CLEANER_MAX_COMPACTION_LAG_MS),
            new Order(REPLICA_FETCH_WAIT_MAX_MS, REPLICA_LAG_TIME_MAX_MS),
            new Order(REPLICA_FETCH_WAIT_MAX_MS, REPLICA_SOCKET_TIMEOUT_MS));

    void run() {
        ORDERS.forEach(this::checkOrder);
        NodeKeys.features().forEach(feature -> feature.orders().forEach(this::checkOrder));
        NodeKeys.features().forEach(feature -> feature.problem(values).ifPresent(problems::add));
        List<ConfigKey<?>> ofGroups = DynamicConfigKeys.GROUP.all();
        ofGroups.forEach(key -> key.limits().ifPresent(limits -> checkLimits(key, limits)));
        ofGroups.forEach(key -> key.below().ifPresent(high -> checkBelow(nodeKey(key), nodeKey(high))));
        checkBrokerHeartbeat();
        checkRequestMemory();
        checkConnections();
        checkReplicas();
        checkDirectories();
        checkLocalRetention();
        checkAudit();
    }

    private void checkAudit() {
        if (values.get(SecurityKeys.AUDIT_ENABLE) && values.get(SecurityKeys.AUTHORIZER_CLASS_NAME).isEmpty())
            problems.add(
                    "audit.enable is true, but without authorizer.class.name everybody could read and forge"
                            + " the audit trail: set the second, or remove the first.");
    }

    private void checkOrder(Order order) {
        long low = values.get(order.low()).longValue();
        long high = values.get(order.high()).longValue();
        if (low > high)
            problems.add(order.low() + " is " + low + ", but must be at most " + order.high() + ", which is "
                    + high
                    + ": lower the first or raise the second.");
    }

    /** The node's key that is the default of a group's key. */
    @SuppressWarnings("unchecked") // Only numbers have limits.
    private static ConfigKey<Integer> nodeKey(ConfigKey<?> ofGroup) {
        return (ConfigKey<Integer>) ofGroup.synonym().orElseThrow();
    }

    private void checkLimits(ConfigKey<?> ofGroup, ConfigKey.Limits limits) {
        limits.min().ifPresent(min -> {
            ConfigKey<Integer> key = nodeKey(ofGroup);
            checkOrder(new Order(min, key));
            checkOrder(new Order(key, limits.max()));
        });
    }

    private void checkBelow(ConfigKey<Integer> low, ConfigKey<Integer> high) {
        if (values.get(low) >= values.get(high))
            problems.add(low + " is " + values.get(low) + ", but must be below " + high + ", which is "
                    + values.get(high) + ": lower the first or raise the second.");
    }

    private void checkBrokerHeartbeat() {
        long heartbeatMs = values.get(BROKER_HEARTBEAT_INTERVAL_MS);
        long sessionMs = values.get(BROKER_SESSION_TIMEOUT_MS);
        if (heartbeatMs * 2 > sessionMs)
            problems.add("broker.heartbeat.interval.ms is " + heartbeatMs + ", but must be at most half of"
                    + " broker.session.timeout.ms, which is " + sessionMs
                    + ": lower the first or raise the second.");
    }

    private void checkRequestMemory() {
        long queued = values.get(QUEUED_MAX_REQUEST_BYTES);
        if (queued > 0 && queued < values.get(SOCKET_REQUEST_MAX_BYTES))
            problems.add("queued.max.request.bytes is " + queued + ", but must be -1 or at least"
                    + " socket.request.max.bytes, which is " + values.get(SOCKET_REQUEST_MAX_BYTES)
                    + ": raise the first or lower the second.");
    }

    private void checkConnections() {
        if (values.get(MAX_CONNECTIONS_PER_IP) == 0 && values.get(MAX_CONNECTIONS_PER_IP_OVERRIDES).isEmpty())
            problems.add("max.connections.per.ip is 0, but must be at least 1 while"
                    + " max.connections.per.ip.overrides allows no address to connect: raise the first or set the"
                    + " second.");
    }

    private void checkReplicas() {
        ConfigKey<Optional<Integer>> topics = ReplicationKeys.MIN_INSYNC_REPLICAS;
        checkMinInsync(topics, values.get(topics).orElse(1), ReplicationKeys.DEFAULT_REPLICATION_FACTOR);
        ConfigKey<Integer> transactions = InternalTopicKeys.TRANSACTION_STATE_LOG_MIN_ISR;
        checkMinInsync(transactions, values.get(transactions),
                InternalTopicKeys.TRANSACTION_STATE_LOG_REPLICATION_FACTOR);
        ConfigKey<Integer> shares = InternalTopicKeys.SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR;
        checkMinInsync(shares, values.get(shares),
                InternalTopicKeys.SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR);
    }

    private void checkMinInsync(ConfigKey<?> minInsync, int min, ConfigKey<Integer> factor) {
        if (values.isSet(minInsync) && values.isSet(factor) && min > values.get(factor))
            problems.add(minInsync + " is " + min + ", but must be at most " + factor + ", which is "
                    + values.get(factor)
                    + ", or no write with acks=all succeeds: lower the first or raise the second.");
    }

    private void checkDirectories() {
        List<String> directories = values.get(LogKeys.LOG_DIRS);
        List<String> foreign = new ArrayList<>(values.get(LogKeys.CORDONED_LOG_DIRS));
        foreign.removeAll(directories);
        if (!foreign.isEmpty() && !foreign.equals(List.of("*")))
            problems.add(
                    "cordoned.log.dirs has " + ConfigKey.quote(foreign.getFirst()) + ", but may only have"
                            + " directories of log.dirs (" + String.join(", ", directories)
                            + "), or * for all: remove it.");
    }

    private void checkLocalRetention() {
        if (!values.get(TieringKeys.REMOTE_LOG_STORAGE_SYSTEM_ENABLE))
            return;
        checkLocal(TieringKeys.LOG_LOCAL_RETENTION_MS, LogKeys.LOG_RETENTION_MS);
        checkLocal(TieringKeys.LOG_LOCAL_RETENTION_BYTES, LogKeys.LOG_RETENTION_BYTES);
    }

    private void checkLocal(ConfigKey<Long> local, ConfigKey<Long> total) {
        long totalValue = values.get(total);
        long localValue = values.get(local);
        if (totalValue >= 0 && localValue != -2 && (localValue > totalValue || localValue == -1))
            problems.add(local + " is " + localValue + ", but must be at most " + total + ", which is "
                    + totalValue
                    + ", or -2 for the same: lower the first or raise the second.");
    }
}
