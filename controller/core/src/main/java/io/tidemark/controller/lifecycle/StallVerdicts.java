package io.tidemark.controller.lifecycle;

import io.tidemark.common.status.StallVerdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Collects verdicts about partitions, and joins those of a topic that are alike. Not thread-safe. */
final class StallVerdicts {
    /** The most verdicts that are kept about one broker, and that a controller sends about all of them. */
    static final int MAX_VERDICTS = 2_000;

    private final Map<StallVerdict, SortedSet<Integer>> partitions = new LinkedHashMap<>();

    /** @param verdict without partitions */
    void add(StallVerdict verdict, int partition) {
        if (partitions.size() < MAX_VERDICTS || partitions.containsKey(verdict))
            partitions.computeIfAbsent(verdict, _ -> new TreeSet<>()).add(partition);
    }

    List<StallVerdict> toList() {
        return partitions.entrySet().stream()
                .map(each -> each.getKey().toBuilder().addAllPartitions(each.getValue()).build()).toList();
    }
}
