package io.tidemark.common.admin.health;

import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.health.ObservedCluster.ObservedFeature;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.NodeStatusResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Judges what should be equal on all nodes: clocks, versions, settings, and the levels of features. */
final class AgreementFindings {
    /** Clocks that differ by more disturb time stamps, retention by time and lookups by time. */
    static final long MAX_CLOCK_DIFFERENCE_MS = 1_000;

    private record Reading(int nodeId, long aheadMs, long errorMs) {}

    private AgreementFindings() {}

    static List<HealthFinding> of(ObservedCluster cluster) {
        List<HealthFinding> findings = new ArrayList<>(clocks(cluster.nodes()));
        List<HealthFinding> versions = versions(cluster.nodes());
        findings.addAll(versions);
        findings.addAll(SettingFindings.of(cluster.nodes()));
        if (versions.isEmpty() && cluster.nodes().stream().allMatch(each -> each.status() != null))
            findings.addAll(features(cluster.features()));
        return findings;
    }

    private static List<HealthFinding> clocks(List<ObservedNode> nodes) {
        List<Reading> readings = new ArrayList<>();
        for (ObservedNode node : nodes) {
            if (node.result() instanceof Answered answered)
                readings.add(new Reading(node.id(), answered.clockAheadMs(), answered.roundTripMs() / 2 + 1));
        }
        if (readings.size() < 2)
            return List.of();
        readings.sort(Comparator.comparingLong(Reading::aheadMs));
        Reading slow = readings.getFirst();
        Reading fast = readings.getLast();
        long differenceMs = fast.aheadMs() - slow.aheadMs();
        if (differenceMs - slow.errorMs() - fast.errorMs() <= MAX_CLOCK_DIFFERENCE_MS)
            return List.of();
        return List.of(new HealthFinding("clocksDisagree", Severity.DEGRADED, Subject.CLUSTER, null,
                "The clock of node %d is %s ahead of that of node %d.".formatted(fast.nodeId(),
                        Wording.duration(differenceMs), slow.nodeId()),
                "Record timestamps, time-based retention and lookups by time are unreliable.",
                "Synchronize the clocks of all nodes with NTP or chrony.")
                .about(List.of(fast.nodeId(), slow.nodeId())));
    }

    private static List<HealthFinding> versions(List<ObservedNode> nodes) {
        Map<String, List<Integer>> versions = new TreeMap<>(nodes.stream()
                .filter(each -> each.status() != null)
                .collect(Collectors.groupingBy(each -> each.part(NodeStatusResponse.class).getVersion(),
                        Collectors.mapping(ObservedNode::id, Collectors.toList()))));
        if (versions.size() < 2)
            return List.of();
        String each = versions.entrySet().stream()
                .map(entry -> "%s on %s".formatted(entry.getKey(), Wording.named("node", entry.getValue())))
                .limit(PartitionNames.MAX_EXAMPLES).collect(Collectors.joining(", "));
        return List.of(new HealthFinding("versionsDiffer", Severity.NOTICE, Subject.CLUSTER, null,
                "The nodes run different versions: " + each + ".", "This is normal during an upgrade.",
                "Continue the upgrade with the other nodes."));
    }

    private static List<HealthFinding> features(List<ObservedFeature> features) {
        return features.stream().filter(each -> each.level() < each.supported())
                .map(each -> new HealthFinding("featureLevel", Severity.NOTICE, Subject.CLUSTER, null,
                        "The level of %s is %d, and the nodes support %d.".formatted(each.name(),
                                each.level(),
                                each.supported()),
                        "",
                        "'tidemark features upgrade' raises it; do that when the controllers run this"
                                + " version too, and no downgrade is to be expected."))
                .toList();
    }
}
