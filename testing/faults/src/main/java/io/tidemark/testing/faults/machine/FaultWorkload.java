package io.tidemark.testing.faults.machine;

import io.tidemark.cli.verify.workload.ClientWorkload;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;

/** The parts of a run's load. Each gets a process of {@code tidemark verify client}. */
public enum FaultWorkload {
    /** Sends records without idempotence. */
    PLAIN(ClientWorkload.PLAIN),
    /** Sends records with idempotence. */
    IDEMPOTENT(ClientWorkload.IDEMPOTENT),
    /** Sends, reads and commits offsets in transactions. */
    TRANSACTIONS(ClientWorkload.TRANSACTIONS),
    /** Reads partitions that the client chooses. */
    ASSIGN(ClientWorkload.ASSIGN),
    /** Reads as the member of a classic group. */
    SUBSCRIBE(ClientWorkload.SUBSCRIBE),
    /** Creates, changes and deletes topics of its own. */
    TOPICS(ClientWorkload.TOPICS),
    /** Reads as the member of a group of KIP-848. */
    CONSUMER(ClientWorkload.CONSUMER),
    /** Reads and acknowledges records as the member of a share group. */
    SHARE(ClientWorkload.SHARE),
    /** Sends records with keys to a compacted topic, which all readers read too. */
    COMPACTED(ClientWorkload.COMPACTED),
    /** Sends records to a topic whose segments move to the object store, and which all other workloads use too. */
    TIERED(ClientWorkload.IDEMPOTENT);

    /** The topic that each run has. */
    public static final String TOPIC = "faults-a";
    public static final String TIERED_TOPIC = "faults-tiered";
    public static final String COMPACTED_TOPIC = "faults-compacted";
    /** The number of partitions of each of these topics. */
    public static final int PARTITIONS = 4;

    private static final String SECOND_TOPIC = "faults-b";
    private static final int GROUP_MEMBERS = 3;
    private static final short REPLICAS = 3;
    private static final String SHORT_SEGMENT_MS = "5000";

    private final ClientWorkload clients;

    FaultWorkload(ClientWorkload clients) {
        this.clients = clients;
    }

    /** Its name on the command line. */
    public String option() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The workload of its process. */
    String clients() {
        return clients.name().toLowerCase(Locale.ROOT);
    }

    /** The number of clients in its process. With more members than groups, some members share partitions. */
    int clientCount() {
        return this == SUBSCRIBE || this == CONSUMER || this == SHARE ? GROUP_MEMBERS : 1;
    }

    /** Returns whether some workloads include readers, but none that writes to their topics. */
    public static boolean lackWriter(List<FaultWorkload> all) {
        return all.stream().anyMatch(FaultWorkload::onlyReads)
                && all.stream().allMatch(each -> each.onlyReads() || each == TOPICS);
    }

    private boolean onlyReads() {
        return this == ASSIGN || this == SUBSCRIBE || this == CONSUMER || this == SHARE;
    }

    /** Returns the topics of a run with some workloads. */
    public static List<NewTopic> allTopics(List<FaultWorkload> all) {
        List<NewTopic> topics = new ArrayList<>(List.of(topic(TOPIC), topic(SECOND_TOPIC)));
        if (all.contains(TIERED))
            topics.add(topic(TIERED_TOPIC).configs(Map.of("remote.storage.enable", "true",
                    "local.retention.ms", "1000", "segment.ms", SHORT_SEGMENT_MS)));
        if (all.contains(COMPACTED))
            topics.add(topic(COMPACTED_TOPIC).configs(Map.of("cleanup.policy", "compact",
                    "min.cleanable.dirty.ratio", "0.01", "segment.ms", SHORT_SEGMENT_MS)));
        return topics;
    }

    private static NewTopic topic(String name) {
        return new NewTopic(name, PARTITIONS, REPLICAS);
    }

    /** Returns the topics that it uses in such a run. A compacted topic refuses records without keys. */
    List<String> topics(List<FaultWorkload> all) {
        List<String> names = allTopics(all).stream().map(NewTopic::name).toList();
        return switch (this) {
            case ASSIGN, SUBSCRIBE, CONSUMER, SHARE -> names;
            case PLAIN, IDEMPOTENT, TRANSACTIONS, TOPICS ->
                names.stream().filter(each -> !each.equals(COMPACTED_TOPIC)).toList();
            case COMPACTED -> List.of(COMPACTED_TOPIC);
            case TIERED -> List.of(TIERED_TOPIC);
        };
    }
}
