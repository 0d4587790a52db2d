package io.tidemark.testing.faults.machine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * The topics of a run. In a combined run all of them validate schemas, and all are tiered or compacted, so that their
 * use of the disks levels off.
 */
public final class FaultTopics {
    public static final String TIERED = "faults-tiered";
    public static final String COMPACTED = "faults-compacted";
    /** Compacted and tiered, with validated payloads. */
    public static final String COMBINED = "faults-combined";
    /** The same at the peer. The cluster under faults has its copy, which is not tiered while it is read-only. */
    public static final String MIRRORED = "faults-mirrored";
    /** The topic of a saturating load, which no workload uses. */
    public static final String SATURATED = "faults-saturated";
    /** The topic that the harness itself writes to while a rack is away. */
    public static final String RACKS = "faults-racks";

    private static final String SECOND = "faults-b";
    private static final int REPLICAS = 3;
    private static final String SHORT_SEGMENT_MS = "5000";
    private static final Map<String, String> TIERING = Map.of("remote.storage.enable", "true",
            "local.retention.ms", "1000", "segment.ms", SHORT_SEGMENT_MS);
    /** Leaves closed segments on the disks, for the faults that damage them. */
    private static final Map<String, String> LATE_TIERING = Map.of("remote.storage.enable", "true",
            "local.retention.ms", "120000");
    private static final Map<String, String> COMPACTION = Map.of("cleanup.policy", "compact",
            "min.cleanable.dirty.ratio", "0.01", "segment.ms", SHORT_SEGMENT_MS);
    private static final Map<String, String> VALIDATION = Map.of("confluent.value.schema.validation", "true");
    private static final List<Map<String, String>> EVERYTHING = List.of(TIERING, COMPACTION, VALIDATION,
            Map.of("schema.payload.validation", "true"));

    private FaultTopics() {}

    /** Returns the topics that a run with some workloads creates in the cluster under faults. */
    public static List<NewTopic> created(List<FaultWorkload> all) {
        boolean isCombined = all.contains(FaultWorkload.COMBINED);
        Map<String, String> validation = isCombined ? VALIDATION : Map.of();
        List<NewTopic> topics = new ArrayList<>();
        for (String name : List.of(FaultWorkload.TOPIC, SECOND))
            topics.add(topic(name, REPLICAS, isCombined ? List.of(LATE_TIERING, VALIDATION) : List.of()));
        if (all.contains(FaultWorkload.TIERED))
            topics.add(topic(TIERED, REPLICAS, List.of(TIERING, validation)));
        if (all.contains(FaultWorkload.COMPACTED))
            topics.add(topic(COMPACTED, REPLICAS, List.of(COMPACTION, validation)));
        if (isCombined)
            topics.add(topic(COMBINED, REPLICAS, EVERYTHING));
        return topics;
    }

    /** Returns the source of {@link #MIRRORED}. */
    public static NewTopic atPeer() {
        return topic(MIRRORED, 1, EVERYTHING);
    }

    /** Returns the topics that can be read in the cluster under faults. */
    static List<String> readable(List<FaultWorkload> all) {
        return Stream.concat(created(all).stream().map(NewTopic::name),
                all.contains(FaultWorkload.MIRRORED) ? Stream.of(MIRRORED) : Stream.empty()).toList();
    }

    private static NewTopic topic(String name, int replicas, List<Map<String, String>> features) {
        Map<String, String> configs = new HashMap<>();
        features.forEach(configs::putAll);
        return new NewTopic(name, FaultWorkload.PARTITIONS, (short) replicas).configs(configs);
    }
}
