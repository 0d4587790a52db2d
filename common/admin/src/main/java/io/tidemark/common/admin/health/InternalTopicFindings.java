package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.status.InternalTopicStatus;
import io.tidemark.common.status.InternalTopicsPart;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reports internal topics that cannot be created, or that have fewer replicas than they should. */
final class InternalTopicFindings {
    /** A replication factor that topics should have, and whether a broker sets it. */
    private record Wanted(int factor, boolean isConfigured) {}

    private InternalTopicFindings() {}

    static List<HealthFinding> of(ObservedCluster cluster) {
        int brokers = cluster.nodes().size() - cluster.cordoned().size();
        List<HealthFinding> findings = new ArrayList<>();
        Map<Wanted, List<String>> lacking = new LinkedHashMap<>();
        for (String topic : InternalTopics.NAMES) {
            List<InternalTopicStatus> reports = cluster.nodes().stream()
                    .flatMap(each -> each.part(InternalTopicsPart.class).getInternalTopicsList().stream())
                    .filter(each -> each.getTopic().equals(topic)).toList();
            if (reports.isEmpty())
                continue;
            reports.stream().filter(each -> !each.getShortage().isEmpty()).findFirst()
                    .ifPresent(each -> findings.add(notCreated(each)));
            Wanted wanted = wanted(reports, brokers);
            if (cluster.partitions().stream()
                    .anyMatch(each -> each.topic().equals(topic) && each.replicas().size() < wanted.factor()))
                lacking.computeIfAbsent(wanted, _ -> new ArrayList<>()).add(topic);
        }
        lacking.forEach((wanted, topics) -> findings.add(tooFewReplicas(topics, wanted, brokers)));
        return findings;
    }

    private static Wanted wanted(List<InternalTopicStatus> reports, int brokers) {
        int highest = reports.stream().mapToInt(InternalTopicStatus::getConfiguredFactor).max().orElse(0);
        return highest > 0 ? new Wanted(highest, true)
                : new Wanted(InternalTopics.defaultFactor(brokers), false);
    }

    private static HealthFinding notCreated(InternalTopicStatus status) {
        return new HealthFinding("internalTopicMissing", Severity.OUTAGE, Subject.CLUSTER, null,
                "Topic " + status.getTopic() + " cannot be created, and the clients that need it wait.",
                status.getShortage(), InternalTopics.remedy(status.getTopic()));
    }

    private static String firstStep(Wanted wanted, boolean isPossible) {
        if (!isPossible)
            return "Add brokers, then run";
        return wanted.isConfigured() ? "Run"
                : "The controllers add replicas when brokers join. If this lasts, run";
    }

    private static HealthFinding tooFewReplicas(List<String> topics, Wanted wanted, int brokers) {
        boolean isPossible = brokers >= wanted.factor();
        List<String> keys = topics.stream().map(each -> InternalTopics.factorKey(each).name()).distinct()
                .toList();
        return new HealthFinding("internalTopicReplicas",
                wanted.isConfigured() && isPossible ? Severity.DEGRADED : Severity.NOTICE, Subject.CLUSTER,
                null,
                "%s %s fewer than %d replicas, the %s of %s.".formatted(Wording.named("Topic", topics),
                        topics.size() == 1 ? "has" : "have", wanted.factor(),
                        wanted.isConfigured() ? "value" : "default", Wording.list(keys)),
                "Offsets, transactions or schemas can be lost with fewer disks than intended.",
                "%s 'tidemark reassign run --topics %s --replicas %d --throttle 50MB'.".formatted(
                        firstStep(wanted, isPossible), String.join(",", topics),
                        wanted.factor()));
    }
}
