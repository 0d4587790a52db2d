package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.LossesPart;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.ReplicaLoss;
import io.tidemark.common.status.ReplicaLoss.Cause;
import io.tidemark.common.status.ReplicaLoss.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Names the partitions that have lost acknowledged records, and the replicas that have: one finding for each state. */
final class LossFindings {
    private static final String KEPT = " This is reported for 24 hours.";

    private record Report(int broker, ReplicaLoss loss) {
        String name() {
            return loss.getTopic() + "-" + loss.getPartition();
        }

        long count() {
            return loss.getEndOffset() - loss.getStartOffset();
        }

        String withOffsets() {
            return name() + (count() > 0
                    ? " at offsets " + loss.getStartOffset() + " to " + (loss.getEndOffset() - 1)
                    : " from offset " + loss.getStartOffset() + " on");
        }
    }

    /** The reports with one state. Invariant: there is at least one. */
    private final List<Report> reports;

    /** The report with the most offsets for each partition. */
    private final List<Report> widest;
    private final List<Integer> brokers;
    private final boolean isCut;

    private LossFindings(List<Report> reports, boolean isCut) {
        this.reports = reports;
        this.isCut = isCut;
        Set<String> seen = new HashSet<>();
        widest = reports.stream().sorted(Comparator.comparingLong(Report::count).reversed())
                .filter(each -> seen.add(each.name())).toList();
        brokers = reports.stream().map(Report::broker).distinct().toList();
    }

    /** The findings about the partitions that were read. */
    static List<HealthFinding> of(ObservedCluster cluster) {
        List<Report> left = new ArrayList<>();
        for (ObservedNode node : cluster.nodes())
            node.part(LossesPart.class).getLossesList()
                    .forEach(each -> left.add(new Report(node.id(), each)));
        if (left.isEmpty())
            return List.of();
        Set<String> read = cluster.partitions().stream().map(ObservedPartition::name)
                .collect(Collectors.toSet());
        left.removeIf(each -> !read.contains(each.name()));
        boolean isCut = cluster.nodes().stream()
                .anyMatch(
                        each -> each.part(LossesPart.class).getLossesCount() >= NodeStatusApi.MAX_PARTITIONS);
        List<HealthFinding> findings = new ArrayList<>();
        // A partition is named only in its worst state: a replica that has copied a short log has not got all back.
        for (State state : List.of(State.LOST, State.POSSIBLY_LOST, State.PENDING, State.RESTORED)) {
            List<Report> some = left.stream().filter(each -> each.loss().getState() == state).toList();
            if (some.isEmpty())
                continue;
            findings.add(new LossFindings(some, isCut).describe(state));
            Set<String> named = some.stream().map(Report::name).collect(Collectors.toSet());
            left.removeIf(each -> named.contains(each.name()));
        }
        return Collections.unmodifiableList(findings);
    }

    private HealthFinding describe(State state) {
        return switch (state) {
            case LOST -> finding("recordsLost", Severity.DEGRADED,
                    "Acknowledged records are lost, at least those of " + partitions() + ".", remedy());
            case POSSIBLY_LOST -> finding("recordsPossiblyLost", Severity.DEGRADED,
                    "Acknowledged records may have been lost: those of " + partitions() + ".", remedy());
            case PENDING -> finding("replicaLacksRecords", Severity.DEGRADED,
                    "Records are missing on " + Wording.named("broker", brokers) + ": those of "
                            + partitions()
                            + ".",
                    "They are copied back if another replica has them, so start all brokers. If none has, put the "
                            + "segments back while the broker is stopped, or give the records up with 'tidemark elect "
                            + "unclean'.");
            case RESTORED -> finding("replicaRestored", Severity.NOTICE,
                    "Records were missing on " + Wording.named("broker", brokers)
                            + ", and are back: those of "
                            + partitions() + ".",
                    (brokersWith(Cause.FILES).isEmpty() ? "No action is needed." : "Check the disk.") + KEPT);
            case STATE_UNSPECIFIED, UNRECOGNIZED -> throw new IllegalArgumentException(state.name());
        };
    }

    private HealthFinding finding(String code, Severity severity, String problem, String remedy) {
        long sinceMs = reports.stream().mapToLong(each -> each.loss().getSinceMs()).min().orElseThrow();
        return new HealthFinding(code, severity, Subject.CLUSTER, sinceMs, problem, causes(sinceMs), remedy)
                .about(brokers).affecting(PartitionNames.ofNames(widest.stream().map(Report::name).toList()));
    }

    private String partitions() {
        return (isCut && widest.size() > 1 ? "no fewer than " : "")
                + PartitionNames.ofNames(widest.stream().map(Report::withOffsets).toList())
                        .counted("partition");
    }

    private String causes(long sinceMs) {
        List<String> sentences = new ArrayList<>();
        addCause(sentences, Cause.POWER_FAILURE,
                "The likely cause is a power failure of %s before the records were synced.");
        addCause(sentences, Cause.FILES,
                "On %s, files were deleted or damaged, or the disk has lost what it had synced.");
        addCause(sentences, Cause.ELECTION,
                "A replica without them became the leader, after a power failure or by an unclean election, and %s "
                        + "had to discard them.");
        sentences.add("That was found " + Wording.duration(sinceMs) + " ago.");
        return String.join(" ", sentences);
    }

    private void addCause(List<String> sentences, Cause cause, String format) {
        List<Integer> ids = brokersWith(cause);
        if (!ids.isEmpty())
            sentences.add(format.formatted(Wording.named("broker", ids)));
    }

    private List<Integer> brokersWith(Cause cause) {
        return reports.stream().filter(each -> each.loss().getCause() == cause).map(Report::broker).distinct()
                .toList();
    }

    private String remedy() {
        List<String> unsynced = reports.stream().filter(each -> each.loss().getCause() == Cause.POWER_FAILURE)
                .map(each -> each.loss().getTopic()).distinct().toList();
        return "Write them again from their source if you can. New records get the same offsets, so reset the groups "
                + "that had read further."
                + (unsynced.isEmpty() ? ""
                        : " To sync every write, as is the default, run "
                                + WriterFindings.configCommand(unsynced, "flush.messages=1") + ".")
                + (brokersWith(Cause.FILES).isEmpty() ? "" : " Check the disk.") + KEPT;
    }
}
