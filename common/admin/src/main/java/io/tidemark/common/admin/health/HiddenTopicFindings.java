package io.tidemark.common.admin.health;

import io.tidemark.common.admin.cluster.HiddenTopics;
import io.tidemark.common.status.HiddenReplicas;
import io.tidemark.common.status.HiddenTopicCounts;
import java.util.List;

/** Reports that the diagnosis lacks topics, and the troubles of their partitions as far as brokers count them. */
final class HiddenTopicFindings {
    private HiddenTopicFindings() {}

    static List<HealthFinding> of(ObservedCluster cluster) {
        HiddenTopics hidden = cluster.hiddenTopics();
        List<Integer> behind = hidden.counts().getBrokersList().stream()
                .filter(each -> each.getOutOfSync() > 0)
                .map(HiddenReplicas::getBrokerId).toList();
        return hidden.notice().map(problem -> new HealthFinding("hiddenTopics", severity(hidden.counts()),
                Subject.CLUSTER, null, problem, "The other findings leave them out.",
                "A user with Describe on all topics sees their names and problems.").about(behind)).stream()
                .toList();
    }

    private static Severity severity(HiddenTopicCounts counts) {
        if (counts.getLeaderless() > 0)
            return Severity.OUTAGE;
        return counts.getUnderReplicated() > 0 ? Severity.DEGRADED : Severity.NOTICE;
    }
}
