package io.tidemark.common.admin.health;

import io.tidemark.common.admin.health.ObservedQuorum.Led;
import io.tidemark.common.admin.health.ObservedQuorum.Member;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.balance.RackLimit;
import io.tidemark.common.config.TopicConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out what the loss of a rack would stop. The verdict counts the replicas that are in sync and the voters that
 * are in contact now. The findings are about where they are placed, since other findings explain what is down. Brokers
 * without a rack count as one rack, as for placement.
 */
public final class RackDiagnosis {
    private static final String NO_RACK = "(none)";

    /**
     * What would stop without a rack.
     *
     * @param stoppedPartitions how many partitions would take no writes with acks=all
     * @param stopsControllers whether they would have no majority; the racks of separate controllers are unknown
     */
    public record RackLoss(String rack, long stoppedPartitions, boolean stopsControllers) {
        boolean isSurvived() {
            return stoppedPartitions == 0 && !stopsControllers;
        }

        String text() {
            List<String> stopped = new ArrayList<>();
            if (stoppedPartitions > 0)
                stopped.add(ConsoleText.count(stoppedPartitions, "partition"));
            if (stopsControllers)
                stopped.add("the controllers");
            return rack + " (stops " + Wording.list(stopped) + ")";
        }
    }

    private final ObservedCluster cluster;
    private final BrokerStates brokers;
    private final Map<Integer, String> rackOf = new HashMap<>();
    private final List<String> racks;

    /** Without cordoned brokers, to which no plan moves replicas. */
    private final int[] rackSizes;

    private RackDiagnosis(ObservedCluster cluster, BrokerStates brokers) {
        this.cluster = cluster;
        this.brokers = brokers;
        cluster.nodes().forEach(each -> rackOf.put(each.id(), each.rack().isEmpty() ? NO_RACK : each.rack()));
        racks = rackOf.values().stream().distinct().sorted().toList();
        Map<Integer, String> receivers = new HashMap<>(rackOf);
        cluster.cordoned().forEach(receivers::remove);
        rackSizes = RackLimit.sizes(receivers.values().stream());
    }

    /** Returns empty if no broker has a rack. */
    static Optional<RackDiagnosis> of(ObservedCluster cluster, BrokerStates brokers) {
        return cluster.nodes().stream().allMatch(each -> each.rack().isEmpty()) ? Optional.empty()
                : Optional.of(new RackDiagnosis(cluster, brokers));
    }

    /** Returns the effect of losing each rack now, ordered by name. */
    public List<RackLoss> losses() {
        return racks.stream().map(rack -> new RackLoss(rack,
                cluster.partitions().stream().filter(each -> outside(rack, each.isr()) < required(each))
                        .count(),
                stopsControllers(rack))).toList();
    }

    /** Returns false while topics are hidden, since any of them may stop. */
    public boolean survivesAnyLoss() {
        return cluster.hiddenTopics().isEmpty() && losses().stream().allMatch(RackLoss::isSurvived);
    }

    /** Returns the voters that are not brokers. Their racks are unknown, so no loss includes them. */
    public List<Integer> separateControllers() {
        return voters().stream().filter(each -> !rackOf.containsKey(each)).toList();
    }

    /** Gives the verdict in one line. */
    public String summary() {
        List<String> fatal = losses().stream().filter(each -> !each.isSurvived()).map(RackLoss::text)
                .toList();
        List<Integer> separate = separateControllers();
        String survivor = !cluster.hiddenTopics().isEmpty() ? "each partition that you may describe"
                : separate.isEmpty() ? "the cluster" : "each partition";
        return racks.size() + ", "
                + (fatal.isEmpty() ? survivor + " survives the loss of any one"
                        : "the cluster does not survive the loss of " + String.join(" or ", fatal))
                + (separate.isEmpty() ? "" : "; location unknown: " + Wording.named("controller", separate));
    }

    private boolean stopsControllers(String rack) {
        if (!(cluster.quorum() instanceof Led led))
            return cluster.isMetadataOld();
        return outside(rack, led.inContact().stream().map(Member::id).filter(each -> !brokers.isDown(each))
                .toList()) < led.majority();
    }

    /** The findings about the partitions that were read. */
    List<HealthFinding> partitionFindings() {
        List<ObservedPartition> crowded = new ArrayList<>();
        List<ObservedPartition> shortOfRacks = new ArrayList<>();
        for (ObservedPartition each : cluster.partitions()) {
            int limit = RackLimit.of(rackSizes, each.replicas().size());
            int most = mostInOneRack(each.replicas());
            int spare = each.replicas().size() - required(each);
            // Partitions without any spare replica have a finding of their own.
            if (most > limit)
                crowded.add(each);
            else if (spare > 0 && most > spare && racks.size() > 1)
                shortOfRacks.add(each);
        }
        return Stream.concat(
                notice("rackSpread", crowded, "Replicas share a rack without need in ",
                        "The loss of that rack takes several replicas at once, which can stop writes.",
                        "Run 'tidemark balance --yes' while all racks are running."),
                notice("tooFewRacks", shortOfRacks, "There are too few racks for ",
                        "The loss of one rack leaves fewer replicas than min.insync.replicas.",
                        "Add brokers in another rack, then run 'tidemark balance --yes'."))
                .toList();
    }

    private static Stream<HealthFinding> notice(String code, List<ObservedPartition> partitions,
            String problem,
            String cause, String remedy) {
        if (partitions.isEmpty())
            return Stream.empty();
        PartitionNames names = PartitionNames.of(partitions);
        return Stream.of(new HealthFinding(code, Severity.NOTICE, Subject.CLUSTER, null,
                problem + names.counted("partition") + ".", cause, remedy).affecting(names));
    }

    /** The findings about the partitions and the controllers. */
    List<HealthFinding> findings() {
        List<HealthFinding> findings = new ArrayList<>(partitionFindings());
        int most = mostInOneRack(voters());
        if (racks.size() > 1 && cluster.quorum() instanceof Led led
                && voters().size() - most < led.majority())
            findings.add(new HealthFinding("rackQuorum", Severity.NOTICE, Subject.CLUSTER, null,
                    "One rack has %d of %s.".formatted(most,
                            ConsoleText.count(voters().size(), "controller")),
                    "Without that rack they have no majority, and no leaders are elected.",
                    "Spread the voters over three racks with 'tidemark quorum add' and 'tidemark quorum remove'."));
        return findings;
    }

    private List<Integer> voters() {
        return cluster.quorum() instanceof Led led ? led.voters().stream().map(Member::id).toList()
                : List.of();
    }

    /** A topic whose configs were not read counts with the default. */
    private int required(ObservedPartition partition) {
        return Objects.requireNonNullElse(cluster.requiredInSync(partition),
                TopicConfig.half(partition.replicas().size()));
    }

    private int mostInOneRack(List<Integer> nodes) {
        return racks.stream().mapToInt(rack -> nodes.size() - outside(rack, nodes)).max().orElse(0);
    }

    private int outside(String rack, List<Integer> nodes) {
        return (int) nodes.stream().filter(each -> !rack.equals(rackOf.get(each))).count();
    }
}
