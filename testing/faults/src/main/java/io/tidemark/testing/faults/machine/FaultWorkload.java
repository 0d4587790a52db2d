package io.tidemark.testing.faults.machine;

import io.tidemark.cli.verify.workload.ClientWorkload;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The parts of a run's load. Each gets a process of {@code tidemark verify client}. */
public enum FaultWorkload {
    /** Sends records without idempotence. */
    PLAIN(ClientWorkload.PLAIN),
    /** The same with acks=1. */
    ACKS_ONE(ClientWorkload.PLAIN),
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
    TIERED(ClientWorkload.IDEMPOTENT),
    /** Sends records to {@link FaultTopics#COMBINED}, as the transactions do. Only in a combined run. */
    COMBINED(ClientWorkload.COMPACTED),
    /** Sends records to {@link FaultTopics#MIRRORED} at the peer; all readers read the copy. Only in a combined run. */
    MIRRORED(ClientWorkload.COMPACTED);

    /** The topic that each run has. */
    public static final String TOPIC = "faults-a";
    /** The number of partitions of each topic. */
    public static final int PARTITIONS = 4;

    private static final int GROUP_MEMBERS = 3;

    private final ClientWorkload clients;

    FaultWorkload(ClientWorkload clients) {
        this.clients = clients;
    }

    /** Its name on the command line. */
    public String option() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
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

    /** Those that any run can have. */
    public static List<FaultWorkload> usual() {
        return Arrays.stream(values()).filter(each -> each != COMBINED && each != MIRRORED).toList();
    }

    /** Returns the topics that it uses in a run with some workloads. */
    List<String> topics(List<FaultWorkload> all) {
        List<String> names = new ArrayList<>(FaultTopics.readable(all));
        switch (this) {
            case ASSIGN, SUBSCRIBE, CONSUMER, SHARE -> {
                // Readers use all.
            }
            case PLAIN, ACKS_ONE, IDEMPOTENT, TOPICS ->
                names.removeAll(List.of(FaultTopics.COMPACTED, FaultTopics.COMBINED, FaultTopics.MIRRORED));
            case TRANSACTIONS -> names.removeAll(List.of(FaultTopics.COMPACTED, FaultTopics.MIRRORED));
            case COMPACTED -> names.retainAll(List.of(FaultTopics.COMPACTED));
            case TIERED -> names.retainAll(List.of(FaultTopics.TIERED));
            case COMBINED -> names.retainAll(List.of(FaultTopics.COMBINED));
            case MIRRORED -> names.retainAll(List.of(FaultTopics.MIRRORED));
        }
        return names;
    }
}
