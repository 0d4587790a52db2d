package io.tidemark.cli.verify.report;

import java.util.List;
import java.util.SortedMap;

/**
 * What a report draws of a run.
 *
 * @param seconds the length of the run
 * @param pointSeconds the length of the interval of each point
 * @param points the writes, from the beginning on
 * @param outages when each partition could not be written to, by its name
 * @param faults the faults, in the order of their beginnings
 * @param droppedFaults the number of further faults that are not drawn
 */
record RunTimeline(double seconds, int pointSeconds, List<WritePoint> points,
        SortedMap<String, List<PartitionOutages.Outage>> outages,
        List<FaultSpan> faults, long droppedFaults) {
    /** The longest time for which any partition could not be written to, in seconds. */
    double longestOutage() {
        return outages.values().stream().flatMap(List::stream)
                .mapToDouble(PartitionOutages.Outage::seconds).max().orElse(0);
    }
}
