package io.tidemark.common.config.key;

import java.util.List;

/** The keys of the automatic balance and of moves. They count for the whole cluster: the controllers use them. */
public final class BalanceKeys {
    static final KeyTable TABLE = KeyTable.ofNode("Automatic balance");

    public static final ConfigKey<Boolean> AUTO_REPLICA_REBALANCE_ENABLE = TABLE
            .flag("auto.replica.rebalance.enable", false).dynamic().served().own()
            .doc("Whether the controllers move replicas until all brokers are balanced, as `tidemark"
                    + " balance` does on demand.");
    public static final ConfigKey<Long> REPLICA_IMBALANCE_CHECK_INTERVAL_SECONDS = TABLE
            .key("replica.imbalance.check.interval.seconds", ValueType.longs(Unit.SECONDS))
            .defaultsTo(300L)
            .between(10, 86_400).dynamic().served().own()
            .doc("How often the controllers check the balance of the brokers.");
    public static final ConfigKey<Long> REPLICA_REBALANCE_MAX_BYTES_PER_SECOND = TABLE
            .bytes("replica.rebalance.max.bytes.per.second", 1_000_000_000L).atLeast(1_000).dynamic()
            .served().own()
            .doc("The maximum bytes per second that a broker receives for these moves. Below that, the"
                    + " rate follows the load: it falls while brokers serve clients more slowly.");
    public static final ConfigKey<List<String>> REPLICA_REBALANCE_DRAINED_BROKERS = TABLE
            .list("replica.rebalance.drained.brokers")
            .matching("ids of brokers (with commas between)", BalanceKeys::areIds).dynamic().served().own()
            .doc("Brokers that are about to be removed. While the automatic balance is on, they are cordoned,"
                    + " and it moves everything away from them.");

    public static final ConfigKey<Boolean> REPLICATION_THROTTLE_AUTO_REMOVE = TABLE
            .flag("replication.throttle.auto.remove", false).dynamic().served().own()
            .doc("Whether the controllers remove the throttle of reassignments, and then this key, once no"
                    + " partition is being moved. Commands set it when they leave moves running. It has no"
                    + " effect in a file.");

    private BalanceKeys() {}

    private static boolean areIds(List<String> items) {
        return items.stream().allMatch(each -> each.matches("\\d{1,9}"));
    }

    /** Whether a broker's key is one of these. */
    static boolean has(String name) {
        return TABLE.keys().stream().anyMatch(each -> each.name().equals(name));
    }
}
