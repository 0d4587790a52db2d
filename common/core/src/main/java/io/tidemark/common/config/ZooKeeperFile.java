package io.tidemark.common.config;

import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.QuorumKeys;
import java.util.Set;
import java.util.stream.Stream;

/** Recognizes the file of a Kafka broker that keeps its metadata in ZooKeeper. */
public final class ZooKeeperFile {
    public static final String EXPLANATION = "This is the file of a Kafka broker with ZooKeeper, which Tidemark does not"
            + " use: with it a node starts a cluster of its own, with one node and no topics. For several nodes, replace"
            + " zookeeper.connect by process.roles and controller.quorum.voters. To keep the data, copy it with"
            + " 'tidemark mirror', or migrate Kafka to KRaft with release 3.9 and then run 'tidemark adopt'.";

    private ZooKeeperFile() {}

    static boolean matches(Set<String> names) {
        return names.contains("zookeeper.connect") && Stream
                .of(ListenerKeys.PROCESS_ROLES, QuorumKeys.CONTROLLER_QUORUM_VOTERS,
                        QuorumKeys.CONTROLLER_QUORUM_BOOTSTRAP_SERVERS)
                .noneMatch(key -> names.contains(key.name()));
    }
}
