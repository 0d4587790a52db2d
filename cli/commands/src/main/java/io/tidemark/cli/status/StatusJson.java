package io.tidemark.cli.status;

import io.tidemark.common.admin.health.ClusterDiagnosis;
import io.tidemark.common.admin.health.HealthFinding;
import io.tidemark.common.admin.health.ObservedCluster;
import io.tidemark.common.admin.health.ObservedNode;
import io.tidemark.common.admin.health.ObservedQuorum;
import io.tidemark.common.admin.health.ObservedQuorum.Led;
import io.tidemark.common.admin.health.ObservedQuorum.Lost;
import io.tidemark.common.admin.health.ObservedQuorum.Member;
import io.tidemark.common.admin.health.ObservedQuorum.Unknown;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.status.NodeStatusResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The cluster's status in JSON. */
record StatusJson(String cluster, boolean well, boolean metadataIsOld, List<NodeJson> nodes,
        Record controllers, PartitionCounts partitions, Optional<String> automaticBalance,
        List<Record> findings, List<String> unread, List<Integer> cordoned) {
    record NodeJson(int node, @Nullable String address, String state, @Nullable String version,
            @Nullable Long uptimeMs, List<Directory> directories) {}

    record Directory(String path, @Nullable Long totalBytes, @Nullable Long usableBytes,
            @Nullable String failure) {}

    record PartitionCounts(int count, @Inline Map<String, Integer> byCondition) {}

    static StatusJson of(ObservedCluster cluster, ClusterDiagnosis diagnosis, List<HealthFinding> findings) {
        Map<String, Integer> byCondition = new LinkedHashMap<>();
        diagnosis.partitionCounts().forEach((condition, count) -> byCondition.put(condition.code(), count));
        return new StatusJson(cluster.clusterId(), HealthFinding.isWell(findings), cluster.isMetadataOld(),
                cluster.nodes().stream().map(each -> node(each, diagnosis)).toList(),
                controllers(cluster.quorum(), diagnosis),
                new PartitionCounts(cluster.partitions().size(), byCondition), cluster.automaticBalance(),
                findings.stream().map(FindingOutput::json).toList(), cluster.unread(), cluster.cordoned());
    }

    private static NodeJson node(ObservedNode node, ClusterDiagnosis diagnosis) {
        NodeStatusResponse status = node.status();
        List<Directory> directories = node.directories().stream()
                .map(each -> new Directory(each.path(),
                        each.totalBytes() < 0 ? null : (Long) each.totalBytes(),
                        each.usableBytes() < 0 ? null : (Long) each.usableBytes(), each.failure()))
                .toList();
        return new NodeJson(node.id(), node.address(),
                diagnosis.brokers().get(node.id()).condition().toString(),
                status == null ? null : status.getVersion(),
                status == null ? null : (Long) status.getUptimeMs(), directories);
    }

    private static Record controllers(ObservedQuorum quorum, ClusterDiagnosis diagnosis) {
        record WithMajority(boolean majority, int active, long mayFail, List<Record> voters,
                List<Record> observers) {}
        record WithoutMajority(boolean majority, @Nullable Long silentMs, List<Integer> voterIds) {}
        record NotKnown(String unknownBecause) {}
        return switch (quorum) {
            case Led led -> new WithMajority(true, led.leaderId(), diagnosis.controllersThatMayFail(led),
                    members(led.voters()), members(led.observers()));
            case Lost(Long silentMs, List<Integer> voters) -> new WithoutMajority(false, silentMs, voters);
            case Unknown(String reason, _) -> new NotKnown(reason);
        };
    }

    private static List<Record> members(List<Member> members) {
        record Replica(int node, @Nullable String address, long lag, boolean inContact,
                @Nullable Long silentMs) {}
        return members.stream().<Record>map(each -> new Replica(each.id(), each.address(), each.lag(),
                each.isInContact(), each.silentMs())).toList();
    }
}
