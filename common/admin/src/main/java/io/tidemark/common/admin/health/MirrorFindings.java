package io.tidemark.common.admin.health;

import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.CopyState;
import io.tidemark.common.mirror.MirrorDescription;
import io.tidemark.common.mirror.MirrorPart;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reports mirrors that are halted, paused, or without contact to their source. */
public final class MirrorFindings {
    private MirrorFindings() {}

    /** Returns whether a copy has stopped for a reason that waiting does not remove. */
    public static boolean isHalted(CopyProgress copy) {
        return switch (copy.getState()) {
            case CONNECTING, COPYING, PAUSED -> false;
            case DIVERGED, OVERTAKEN, DELETED, RECREATED, FAILED, UNRECOGNIZED -> true;
        };
    }

    static List<HealthFinding> of(ObservedCluster cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> node.part(MirrorPart.class).getMirror().getMirrorsList().stream())
                .filter(each -> !each.getDefinition().getEnded())
                .collect(Collectors.groupingBy(each -> each.getDefinition().getName(), TreeMap::new,
                        Collectors.toList()))
                .entrySet().stream().flatMap(each -> of(each.getKey(), each.getValue()).stream()).toList();
    }

    private static Optional<HealthFinding> of(String name, List<MirrorDescription> parts) {
        if (parts.getFirst().getDefinition().getPaused())
            return Optional.of(finding("mirrorPaused", Severity.NOTICE, name, "is paused",
                    "The source may delete records before they are copied."));
        List<CopyProgress> copies = parts.stream().flatMap(each -> each.getPartitionsList().stream())
                .toList();
        return stopped("mirrorHalted", name, "has halted in ",
                copies.stream().filter(MirrorFindings::isHalted).toList())
                .or(() -> stopped("mirrorDisconnected", name, "cannot fetch ", copies.stream()
                        .filter(each -> each.getState() == CopyState.CONNECTING
                                && !each.getProblem().isEmpty())
                        .toList()))
                .or(() -> parts.stream().flatMap(each -> each.getFindingsList().stream())
                        .filter(each -> each.getBlocking() && !each.getPending()).findFirst()
                        .map(each -> finding("mirrorIncomplete", Severity.NOTICE, name,
                                "does not copy everything", each.getMessage())));
    }

    private static Optional<HealthFinding> stopped(String code, String name, String verb,
            List<CopyProgress> copies) {
        PartitionNames names = PartitionNames
                .ofNames(copies.stream().map(each -> each.getTopic() + "-" + each.getPartition()).toList());
        return copies.stream().findFirst().map(first -> finding(code, Severity.DEGRADED, name,
                verb + names.counted("partition"), first.getProblem()).affecting(names));
    }

    private static HealthFinding finding(String code, Severity severity, String name, String problem,
            String cause) {
        return new HealthFinding(code, severity, Subject.CLUSTER, null,
                "Mirror '" + name + "' " + problem + ".", cause,
                "See 'tidemark mirror status " + name + "'.");
    }
}
