package io.tidemark.common.config.key;

/** The partitions and replicas of the coordinators' topics, which the controller creates, and the ids of schemas. */
public final class InternalTopicKeys {
    static final KeyTable TABLE = KeyTable.ofNode("Internal topics");

    /** The default replication factor in a cluster with enough brokers. */
    public static final int DEFAULT_FACTOR = 3;

    private static final String IF_SET = " If it is set, clients wait until that many brokers are registered."
            + " Otherwise replicas are added when brokers join.";

    public static final ConfigKey<Integer> OFFSETS_TOPIC_NUM_PARTITIONS = TABLE
            .count("offsets.topic.num.partitions", 50)
            .atLeast(1)
            .served()
            .doc("The number of partitions of the offsets topic. Do not change it once the topic exists.");
    public static final ConfigKey<Integer> OFFSETS_TOPIC_REPLICATION_FACTOR = TABLE
            .key("offsets.topic.replication.factor", ValueType.shorts())
            .defaultsTo(DEFAULT_FACTOR, "3, or as many as there are brokers").atLeast(1)
            .changedFrom("3, and no group forms on fewer brokers",
                    "Groups work on a cluster of one or two brokers as well.")
            .served()
            .doc("The replication factor of the offsets topic, `_schemas` and the audit topic." + IF_SET);
    public static final ConfigKey<Integer> TRANSACTION_STATE_LOG_NUM_PARTITIONS = TABLE
            .count("transaction.state.log.num.partitions", 50)
            .atLeast(1)
            .served()
            .doc("The number of partitions of the transaction state topic. Do not change it once the topic exists.");
    public static final ConfigKey<Integer> TRANSACTION_STATE_LOG_REPLICATION_FACTOR = TABLE
            .key("transaction.state.log.replication.factor", ValueType.shorts())
            .defaultsTo(DEFAULT_FACTOR, "3, or as many as there are brokers").atLeast(1)
            .changedFrom("3, and no transaction works on fewer brokers",
                    "Transactions work on a cluster of one or two brokers as well.")
            .served().doc("The replication factor of that topic." + IF_SET);
    public static final ConfigKey<Integer> TRANSACTION_STATE_LOG_MIN_ISR = TABLE
            .count("transaction.state.log.min.isr", 2)
            .defaultsTo(2, "2, or half of that topic's replicas rounded up if that is less").atLeast(1)
            .changedFrom("2, and no transaction works with fewer",
                    "Transactions work on a cluster of one or two brokers as well.")
            .served().doc("The minimum number of in-sync replicas of that topic.");
    public static final ConfigKey<Integer> SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS = TABLE
            .count("share.coordinator.state.topic.num.partitions", 50)
            .atLeast(1).served().doc("How many partitions the topic of share groups' state has.");
    public static final ConfigKey<Integer> SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR = TABLE
            .key("share.coordinator.state.topic.replication.factor", ValueType.shorts())
            .defaultsTo(DEFAULT_FACTOR, "3, or as many as there are brokers").atLeast(1)
            .changedFrom("3, and no share group works on fewer brokers",
                    "Share groups work on a cluster of one or two brokers as well.")
            .served().doc("The replication factor of that topic." + IF_SET);
    public static final ConfigKey<Integer> SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR = TABLE
            .key("share.coordinator.state.topic.min.isr", ValueType.shorts())
            .defaultsTo(2, "2, or half of that topic's replicas rounded up if that is less").atLeast(1)
            .changedFrom("2, and no share group works with fewer",
                    "Share groups work on a cluster of one or two brokers as well.")
            .served().doc("The minimum number of in-sync replicas of that topic.");

    public static final ConfigKey<Integer> SCHEMA_ID_FLOOR = TABLE.count("schema.id.floor", 0).atLeast(0)
            .dynamic().served().own()
            .doc("New schemas get ids above this one. The cluster raises it when `_schemas` may have lost schemas,"
                    + " to skip the ids that those may have had.");

    private InternalTopicKeys() {}
}
