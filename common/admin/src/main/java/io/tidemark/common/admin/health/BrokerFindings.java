package io.tidemark.common.admin.health;

import io.tidemark.common.admin.cluster.BrokerPlacements;
import io.tidemark.common.admin.cluster.HiddenTopics;
import io.tidemark.common.admin.health.ObservedQuorum.Led;
import io.tidemark.common.admin.health.ObservedQuorum.Member;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges brokers that do not serve, with what their absence means for partitions: one finding for all brokers in the
 * same condition, instead of one for each partition.
 */
record BrokerFindings(ObservedCluster cluster, BrokerStates brokers) {

    /** The findings about brokers, in the order of their conditions. */
    List<HealthFinding> of(List<PartitionHealth> partitions) {
        Map<BrokerCondition, Map<Integer, BrokerState>> absent = new EnumMap<>(BrokerCondition.class);
        brokers.all().forEach(each -> add(absent, each));
        for (PartitionHealth partition : partitions) {
            if (!partition.outOfSync().isEmpty())
                partition.partition().replicas().forEach(id -> add(absent, brokers.get(id)));
        }
        absent.remove(BrokerCondition.SERVING);
        return absent.entrySet().stream()
                .map(each -> finding(each.getKey(), List.copyOf(each.getValue().values()), partitions))
                .toList();
    }

    private static void add(Map<BrokerCondition, Map<Integer, BrokerState>> absent, BrokerState broker) {
        absent.computeIfAbsent(broker.condition(), _ -> new TreeMap<>()).put(broker.id(), broker);
    }

    private HealthFinding finding(BrokerCondition condition, List<BrokerState> absent,
            List<PartitionHealth> partitions) {
        Set<Integer> ids = absent.stream().map(BrokerState::id)
                .collect(Collectors.toCollection(TreeSet::new));
        AffectedPartitions affected = AffectedPartitions.of(partitions,
                each -> each.partition().replicas().stream().anyMatch(ids::contains));
        Long sinceMs = absent.stream().map(BrokerState::sinceMs).filter(Objects::nonNull)
                .max(Comparator.naturalOrder()).orElse(null);
        Subject subject = ids.size() == 1 ? Subject.broker(ids.iterator().next()) : Subject.CLUSTER;
        List<String> effects = new ArrayList<>();
        if (!affected.isEmpty())
            effects.add(affected.effect());
        HiddenTopics hiddenTopics = cluster.hiddenTopics();
        int hidden = ids.stream().mapToInt(id -> hiddenTopics.on(id).getReplicas()).sum();
        if (hidden > 0)
            effects.add("%s %s of topics that you may not describe.".formatted(
                    ids.size() == 1 ? "It holds" : "They hold", ConsoleText.count(hidden, "replica")));
        if (condition == BrokerCondition.DOWN || condition == BrokerCondition.STOPPED)
            effects.addAll(lostVotes(ids));
        String remedy = remedy(absent);
        if (condition == BrokerCondition.STOPPED && affected.isEmpty() && holdNothing(ids))
            remedy += " If a broker is drained and gone for good, run 'tidemark brokers unregister "
                    + (ids.size() == 1 ? ids.iterator().next() : "ID") + "'.";
        return new HealthFinding(code(condition), affected.severity(), subject, sinceMs, problem(absent),
                String.join(" ", effects), remedy).about(List.copyOf(ids))
                .affecting(affected.names());
    }

    /** The placements also count the replicas of partitions that were not read. */
    private boolean holdNothing(Set<Integer> ids) {
        BrokerPlacements placements = cluster.placements();
        return ids.stream().allMatch(id -> placements.get(id).getReplicas() == 0);
    }

    private static String code(BrokerCondition condition) {
        return switch (condition) {
            case SERVING -> "brokerServing";
            case NOT_READY -> "brokerNotReady";
            case SHUTTING_DOWN -> "brokerShuttingDown";
            case STOPPED -> "brokerStopped";
            case DOWN -> "brokerDown";
            case UNREACHABLE -> "brokerUnreachable";
            case UNREGISTERED -> "brokerUnregistered";
        };
    }

    private static String problem(List<BrokerState> absent) {
        return absent.stream().limit(PartitionNames.MAX_EXAMPLES)
                .map(BrokerState::problem).collect(Collectors.joining(" "))
                + (absent.size() > PartitionNames.MAX_EXAMPLES
                        ? " The same holds for " + (absent.size() - PartitionNames.MAX_EXAMPLES) + " more."
                        : "");
    }

    /** What the loss of these nodes means for the quorum, if they are controllers, too. */
    private List<String> lostVotes(Collection<Integer> ids) {
        if (!(cluster.quorum() instanceof Led led))
            return List.of();
        List<Integer> votes = led.voters().stream().map(Member::id).filter(ids::contains).toList();
        if (votes.isEmpty())
            return List.of();
        long left = led.voters().stream().filter(Member::isInContact).map(Member::id)
                .filter(id -> !votes.contains(id) && !cluster.isStalledController(id)).count();
        return List.of("%s a controller, too: %d of %d are left, and %s.".formatted(
                votes.size() == 1 ? "It is" : "Each is", left, led.voters().size(),
                QuorumFindings.mayFail((int) left - led.majority())));
    }

    private static String remedy(List<BrokerState> absent) {
        return Stream.of(BrokerState.SilenceCause.values())
                .map(cause -> absent.stream().filter(each -> each.silence() == cause)
                        .toList())
                .filter(alike -> !alike.isEmpty()).map(alike -> alike.getFirst().remedy(named(alike, absent)))
                .collect(Collectors.joining(" "));
    }

    private static String named(List<BrokerState> some, List<BrokerState> all) {
        if (some.size() > PartitionNames.MAX_EXAMPLES)
            return some.size() == all.size() ? "these brokers" : some.size() + " of these brokers";
        return Wording.named("broker", some.stream().map(BrokerState::id).toList());
    }
}
