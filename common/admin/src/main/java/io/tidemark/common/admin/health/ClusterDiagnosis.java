package io.tidemark.common.admin.health;

import io.tidemark.common.admin.health.ObservedQuorum.Led;
import io.tidemark.common.admin.health.ObservedQuorum.Lost;
import io.tidemark.common.admin.health.ObservedQuorum.Member;
import io.tidemark.common.admin.health.ObservedQuorum.Unknown;
import io.tidemark.common.admin.health.ReplicaCause.Behind;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.status.HiddenTopicCounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives findings from what was read of a cluster. What one cause explains is one finding: first the controllers, then
 * brokers with all that their absence means, then what is left.
 */
public final class ClusterDiagnosis {
    /** The maximum number of findings; the worst are kept. */
    static final int MAX_FINDINGS = 50;

    private final ObservedCluster cluster;
    private final BrokerStates brokers;
    private final PartitionDiagnosis diagnosis;
    private final List<PartitionHealth> partitions;

    private ClusterDiagnosis(ObservedCluster cluster) {
        this.cluster = cluster;
        this.brokers = BrokerStates.of(cluster);
        this.diagnosis = new PartitionDiagnosis(cluster, brokers);
        this.partitions = diagnosis.all();
    }

    public static ClusterDiagnosis of(ObservedCluster cluster) {
        return new ClusterDiagnosis(cluster);
    }

    public BrokerStates brokers() {
        return brokers;
    }

    /** Returns empty if no broker has a rack. */
    public Optional<RackDiagnosis> racks() {
        return RackDiagnosis.of(cluster, brokers);
    }

    /** All findings about the cluster, the worst first. */
    public List<HealthFinding> findings() {
        return allFindings().stream().limit(MAX_FINDINGS).toList();
    }

    /** The findings about the backup and about restores, which say so in their codes. Worse ones do not displace them. */
    public List<HealthFinding> backupFindings() {
        return allFindings().stream().filter(each -> each.code().matches("(?i).*(backup|restor).*"))
                .limit(MAX_FINDINGS).toList();
    }

    private List<HealthFinding> allFindings() {
        List<HealthFinding> findings = new ArrayList<>(QuorumFindings.of(cluster, brokers));
        findings.addAll(QuorumFindings.unconfirmedRecovery(cluster));
        findings.addAll(LatencyFindings.of(cluster, brokers, partitions));
        findings.addAll(StallFindings.of(cluster, diagnosis));
        findings.addAll(new BrokerFindings(cluster, brokers).of(partitions));
        findings.addAll(HiddenTopicFindings.of(cluster));
        findings.addAll(DiskFindings.of(cluster));
        findings.addAll(MemoryFindings.of(cluster));
        findings.addAll(RegistryFindings.of(cluster));
        findings.addAll(MirrorFindings.of(cluster));
        findings.addAll(BackupFindings.of(cluster));
        findings.addAll(BackupFindings.ofRestores(cluster));
        findings.addAll(ScheduleFindings.of(cluster));
        findings.addAll(CertificateFindings.of(cluster));
        findings.addAll(RemoteStorageFindings.of(cluster));
        findings.addAll(DamageFindings.of(cluster));
        findings.addAll(LossFindings.of(cluster));
        findings.addAll(
                partitionFindings(partitions.stream().filter(each -> !isExplainedByBroker(each)).toList()));
        findings.addAll(QuorumFindings.withoutVotes(cluster));
        findings.addAll(AgreementFindings.of(cluster));
        findings.addAll(WriterFindings.backpressure(cluster, brokers));
        findings.addAll(WriterFindings.weakAcks(cluster));
        findings.addAll(InternalTopicFindings.of(cluster));
        findings.addAll(SingleCopyFindings.of(cluster));
        racks().ifPresent(racks -> findings.addAll(racks.findings()));
        findings.addAll(withoutReserve());
        findings.addAll(DeadLetterFindings.of(cluster.letters()));
        findings.sort(Comparator.comparing(HealthFinding::severity));
        return findings;
    }

    /** The findings about the partitions that were read, and about the controllers if they have no majority. */
    public List<HealthFinding> partitionFindings() {
        List<HealthFinding> findings = new ArrayList<>();
        if (cluster.isMetadataOld())
            findings.addAll(QuorumFindings.of(cluster, brokers));
        findings.addAll(partitionFindings(partitions));
        findings.addAll(LatencyFindings.ofPartitions(cluster, brokers));
        findings.addAll(StallFindings.of(cluster, diagnosis));
        findings.addAll(DiskFindings.ofPartitions(cluster));
        findings.addAll(RemoteStorageFindings.ofPartitions(cluster));
        findings.addAll(ScheduleFindings.ofPartitions(cluster));
        findings.addAll(DamageFindings.of(cluster));
        findings.addAll(LossFindings.of(cluster));
        findings.addAll(WriterFindings.backpressure(cluster, brokers));
        findings.addAll(WriterFindings.weakAcks(cluster));
        racks().ifPresent(racks -> findings.addAll(racks.partitionFindings()));
        return findings.size() <= MAX_FINDINGS ? findings : findings.subList(0, MAX_FINDINGS);
    }

    /** The findings about partitions that cannot be read or written; their reserves do not matter to readers. */
    public List<HealthFinding> outages() {
        return partitionFindings().stream().filter(each -> each.severity() == Severity.OUTAGE).toList();
    }

    /** The findings about a broker. */
    public List<HealthFinding> findingsAbout(int brokerId) {
        return findings().stream().filter(each -> each.brokers().contains(brokerId)).toList();
    }

    private List<HealthFinding> partitionFindings(List<PartitionHealth> states) {
        return new PartitionFindings(brokers, cluster.isMetadataOld()).of(states);
    }

    /** Whether the findings about brokers and directories explain all that is wrong with a partition. */
    private boolean isExplainedByBroker(PartitionHealth state) {
        return switch (state.condition()) {
            case LEADER_DOWN, WRITES_WAIT -> true;
            case NO_LEADER, BELOW_MIN_ISR, AT_MIN_ISR, UNDER_REPLICATED, IN_SYNC ->
                Stream.concat(state.lastInSync().stream(), state.outOfSync().stream())
                        .noneMatch(Behind.class::isInstance);
        };
    }

    /** Topics that any failure of a broker stops, though all is in sync now. */
    private List<HealthFinding> withoutReserve() {
        if (cluster.nodes().size() < 2)
            return List.of();
        List<String> topics = partitions.stream().filter(ClusterDiagnosis::isWithoutReserve)
                .map(each -> each.partition().topic()).distinct().toList();
        if (topics.isEmpty())
            return List.of();
        PartitionNames names = PartitionNames.ofNames(topics);
        return List.of(new HealthFinding("noReserve", Severity.NOTICE, Subject.CLUSTER, null,
                names.counted("topic") + (topics.size() == 1 ? " has" : " have")
                        + " no more replicas than min.insync.replicas.",
                "Writes with acks=all stop whenever one of the brokers with a replica is restarted or fails.",
                "Add a replica, or lower min.insync.replicas, if that matters."));
    }

    /** A single replica has a finding of its own, since no lower minimum helps it. */
    private static boolean isWithoutReserve(PartitionHealth state) {
        Integer required = state.minInsyncReplicas();
        return state.condition() == PartitionCondition.IN_SYNC && required != null && required > 1
                && state.partition().replicas().size() == required;
    }

    /** The number of controllers in contact, without those whose node is known to be down since a moment ago. */
    public int controllersInContact(Led led) {
        return (int) led.inContact().stream().filter(each -> !brokers.isDown(each.id())).count();
    }

    /** How many more controllers may fail before the majority is lost. */
    public int controllersThatMayFail(Led led) {
        return Math.max(0, QuorumFindings.spare(cluster, led, brokers));
    }

    /** Counts the partitions that are not in sync by their condition, the worst first. */
    public Map<PartitionCondition, Integer> partitionCounts() {
        Map<PartitionCondition, Integer> counts = new EnumMap<>(PartitionCondition.class);
        partitions.forEach(each -> counts.merge(each.condition(), 1, Integer::sum));
        counts.remove(PartitionCondition.IN_SYNC);
        HiddenTopicCounts hidden = cluster.hiddenTopics().counts();
        counts.merge(PartitionCondition.NO_LEADER, hidden.getLeaderless(), Integer::sum);
        counts.merge(PartitionCondition.UNDER_REPLICATED, hidden.getUnderReplicated(), Integer::sum);
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    /** Describes the controllers in one line. */
    public String controllerSummary() {
        return switch (cluster.quorum()) {
            case Led led -> "node %d is active, %d of %d are in contact, %s%s".formatted(led.leaderId(),
                    controllersInContact(led), led.voters().size(),
                    controllersThatMayFail(led) == 0 ? "none may fail"
                            : controllersThatMayFail(led) + " may fail",
                    lags(led));
            case Lost _ -> "no majority";
            case Unknown(String reason, _) -> "unknown (" + reason + ")";
        };
    }

    /** The voters that are behind; a few records are normal, since the log grows all the time. */
    private static String lags(Led led) {
        String behind = led.voters().stream().filter(each -> each.lag() > Member.NORMAL_LAG)
                .map(each -> "node " + each.id() + " by " + ConsoleText.count(each.lag(), "record"))
                .collect(Collectors.joining(", "));
        return behind.isEmpty() ? "" : "; behind: " + behind;
    }

    /** Describes the partitions in one line. */
    public String partitionSummary() {
        String troubled = partitionCounts().entrySet().stream()
                .map(each -> ConsoleText.number(each.getValue()) + " " + each.getKey().words())
                .collect(Collectors.joining(", "));
        HiddenTopicCounts hidden = cluster.hiddenTopics().counts();
        // Hidden partitions are counted by the metadata, which shows a failure late, or never without controllers.
        boolean isInDoubt = hidden.getBrokersList().stream()
                .anyMatch(each -> brokers.get(each.getBrokerId()).condition() != BrokerCondition.SERVING);
        String well = isInDoubt ? "some on brokers that do not serve" : "all in sync";
        return ConsoleText.number(cluster.partitionCount()) + ", " + (troubled.isEmpty() ? well : troubled)
                + (hidden.getPartitions() == 0 ? ""
                        : "; " + ConsoleText.number(hidden.getPartitions())
                                + " in topics that you may not describe");
    }
}
