package io.tidemark.common.admin.health;

import io.tidemark.common.admin.health.ReplicaCause.Behind;
import io.tidemark.common.admin.health.ReplicaCause.InFailedDirectory;
import io.tidemark.common.admin.health.ReplicaCause.OnFullDisk;
import io.tidemark.common.admin.health.ReplicaCause.OnStalledDisk;
import io.tidemark.common.admin.health.ReplicaCause.OnUnavailableBroker;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains the state of partitions. Partitions in the same condition for the same causes share a finding, however many
 * they are.
 */
record PartitionFindings(BrokerStates brokers, boolean isMetadataOld) {
    private record Alike(PartitionCondition condition, int replicas, int inSync, @Nullable Integer required,
            String causes) {
        static Alike of(PartitionHealth state) {
            return new Alike(state.condition(), state.partition().replicas().size(),
                    state.partition().isr().size(), state.minInsyncReplicas(),
                    Stream.of(state.lastInSync(), state.outOfSync()).map(Alike::keys)
                            .collect(Collectors.joining("/")));
        }

        private static String keys(List<ReplicaCause> causes) {
            return causes.stream().map(ReplicaCause::key).sorted().collect(Collectors.joining(","));
        }
    }

    /** The findings about these partitions, the worst first; empty if all replicas are in sync. */
    List<HealthFinding> of(List<PartitionHealth> states) {
        Map<Alike, List<PartitionHealth>> alike = new LinkedHashMap<>();
        for (PartitionHealth state : states) {
            if (state.condition() != PartitionCondition.IN_SYNC)
                alike.computeIfAbsent(Alike.of(state), _ -> new ArrayList<>()).add(state);
        }
        return alike.entrySet().stream()
                .sorted(Comparator.comparing(each -> each.getKey().condition()))
                .map(each -> finding(each.getValue())).toList();
    }

    private HealthFinding finding(List<PartitionHealth> alike) {
        PartitionHealth first = alike.getFirst();
        PartitionNames names = PartitionNames.of(alike.stream().map(PartitionHealth::partition).toList());
        Subject subject = alike.size() == 1 ? new Subject(Subject.Kind.PARTITION, first.partition().name())
                : new Subject(Subject.Kind.TOPIC, first.partition().topic());
        Long sinceMs = sinceMs(alike);
        return new HealthFinding(first.condition().code(), first.condition().severity(), subject, sinceMs,
                problem(first, names, sinceMs), cause(alike), remedy(alike)).affecting(names);
    }

    private static @Nullable Long sinceMs(List<PartitionHealth> alike) {
        return alike.stream()
                .flatMap(each -> each.condition() == PartitionCondition.NO_LEADER
                        ? Stream.of(each.leaderlessMs())
                        : each.outOfSync().stream().map(ReplicaCause::sinceMs))
                .filter(Objects::nonNull).max(Comparator.naturalOrder()).orElse(null);
    }

    private static String problem(PartitionHealth state, PartitionNames names, @Nullable Long sinceMs) {
        String who = names.counted("partition");
        boolean isOne = names.count() == 1;
        int inSync = state.partition().isr().size();
        int replicas = state.partition().replicas().size();
        return switch (state.condition()) {
            case NO_LEADER -> who + (isOne ? " has" : " have")
                    + (sinceMs == null ? " no leader" : " had no leader for " + Wording.duration(sinceMs))
                    + " and can neither be read nor written.";
            case LEADER_DOWN -> who + " can neither be read nor written.";
            case BELOW_MIN_ISR ->
                "%s %s no acks=all writes: %d of %d required replicas %s in sync.".formatted(
                        who, isOne ? "takes" : "take", inSync, state.minInsyncReplicas(),
                        inSync == 1 ? "is" : "are");
            case WRITES_WAIT -> "Writes with acks=all to " + who + " wait.";
            case AT_MIN_ISR ->
                "%s %s no reserve: as many replicas are in sync as acks=all requires (%d of %d), so one more failure stops writes."
                        .formatted(who, isOne ? "has" : "have", inSync, replicas);
            case UNDER_REPLICATED, IN_SYNC -> "%s %s %d of %d replicas in sync.".formatted(who,
                    isOne ? "has" : "have", inSync, replicas);
        };
    }

    private String cause(List<PartitionHealth> alike) {
        PartitionHealth first = alike.getFirst();
        Stream<String> general = switch (first.condition()) {
            case NO_LEADER -> first.lastInSync().stream().map(this::whyItDoesNotLead);
            case LEADER_DOWN -> Stream.of("The leader is broker " + first.partition().leader() + ", and "
                    + brokers.get(first.partition().leader()).clause() + ".");
            case WRITES_WAIT -> first.partition().isr().stream().map(brokers::get)
                    .filter(each -> each.condition() != BrokerCondition.SERVING)
                    .map(each -> "Replica " + each.id() + " still counts as in sync, but " + each.clause()
                            + ", and it cannot be removed from the ISR without a majority of the controllers.");
            case BELOW_MIN_ISR, AT_MIN_ISR, UNDER_REPLICATED, IN_SYNC -> Stream.of();
        };
        return Stream.concat(general, longest(alike).stream().map(each -> waitsForLeader(each, first)
                ? "Replica " + each.brokerId() + " is not known to have all acknowledged records."
                : sentence(each)))
                .collect(Collectors.joining(" "));
    }

    private static boolean waitsForLeader(ReplicaCause cause, PartitionHealth state) {
        return cause instanceof Behind && state.condition() == PartitionCondition.NO_LEADER;
    }

    private String whyItDoesNotLead(ReplicaCause lastInSync) {
        String electable = isMetadataOld ? "no majority of the controllers is there to make it the leader."
                : "becomes the leader as soon as the controllers elect it.";
        String only = "Broker " + lastInSync.brokerId() + " has all acknowledged records, and ";
        return only + switch (lastInSync) {
            case OnUnavailableBroker(BrokerState broker, _) -> broker.clause() + ".";
            case InFailedDirectory(_, String path, _) -> "its log directory " + path + " has failed.";
            case OnStalledDisk(_, String path, _) -> "its disk with " + path + " does not respond.";
            case OnFullDisk _ -> electable;
            case Behind _ -> electable;
        };
    }

    /** For each cause, the one that has lasted longest. */
    private static List<ReplicaCause> longest(List<PartitionHealth> alike) {
        Map<String, ReplicaCause> longest = new LinkedHashMap<>();
        alike.stream().flatMap(each -> each.outOfSync().stream())
                .forEach(each -> longest.merge(each.key(), each,
                        (one, other) -> orZero(other.sinceMs()) > orZero(one.sinceMs()) ? other : one));
        return List.copyOf(longest.values());
    }

    private static long orZero(@Nullable Long value) {
        return value == null ? 0 : value;
    }

    private static String sentence(ReplicaCause cause) {
        String fellOut = "Replica " + cause.brokerId() + " fell out of sync" + Wording.ago(cause.sinceMs())
                + ": ";
        return fellOut + switch (cause) {
            case OnUnavailableBroker(BrokerState broker, _) -> broker.clause() + ".";
            case InFailedDirectory(int id, String path, _) ->
                "the log directory " + path + " of broker " + id + " has failed.";
            case OnFullDisk(int id, String path, _) ->
                "the disk of broker " + id + " with " + path + " is full.";
            case OnStalledDisk(int id, String path, _) ->
                "the disk of broker " + id + " with " + path + " does not respond.";
            case Behind behind -> behind(behind);
        };
    }

    private static String behind(Behind behind) {
        String broker = "broker " + behind.brokerId() + " answers, but its replica ";
        Long lastFetchMs = behind.lastFetchMs();
        if (!behind.isFetching() && lastFetchMs != null)
            return broker + "has fetched nothing from the leader for " + Wording.duration(lastFetchMs) + ".";
        if (behind.hasAll())
            return broker + "has all records again, and is about to join.";
        Long lag = behind.lagRecords();
        return lag == null ? broker + "is behind the leader." : broker + "is still "
                + ConsoleText.count(lag, "record") + " behind and copies them.";
    }

    private String remedy(List<PartitionHealth> alike) {
        PartitionHealth first = alike.getFirst();
        if (isMetadataOld)
            return "Start the missing controllers first; see 'tidemark explain cluster'.";
        List<String> remedies = new ArrayList<>();
        if (first.condition() == PartitionCondition.LEADER_DOWN)
            remedies.add(remedyForLeader(brokers.get(first.partition().leader())));
        Stream.concat(first.lastInSync().stream(), first.outOfSync().stream())
                .filter(each -> !waitsForLeader(each, first))
                .map(PartitionFindings::remedy).forEach(remedies::add);
        if (first.condition() == PartitionCondition.NO_LEADER)
            remedies.add(uncleanElection(alike));
        return remedies.stream().filter(each -> !each.isEmpty()).distinct().collect(Collectors.joining(" "));
    }

    /** A stalled leader that is still in place has no replica that is doing better. */
    private static String remedyForLeader(BrokerState leader) {
        return leader.silence() == BrokerState.SilenceCause.STALLED_DISK ? leader.remedy()
                : "Another replica takes over within about two seconds if one is in sync.";
    }

    static String remedy(ReplicaCause cause) {
        return switch (cause) {
            case OnUnavailableBroker(BrokerState broker, _) -> broker.remedy();
            case InFailedDirectory(int id, String path, _) ->
                "Repair the disk of " + path + " and restart broker "
                        + id + ", or remove the directory from its log.dirs and restart it.";
            case OnFullDisk _ -> DiskFindings.REMEDY + " It joins again by itself when there is room.";
            case OnStalledDisk _ -> LatencyFindings.STALL_REMEDY;
            case Behind behind -> behind.isFetching()
                    ? "It joins again by itself when it has caught up; a replication throttle or a slow disk delays it."
                    : "Check the network from broker " + behind.brokerId()
                            + " to the leader, and the log of broker "
                            + behind.brokerId() + ".";
        };
    }

    /** Whether the controllers may elect the replica: its broker serves, and its log directory can be read. */
    private static boolean mayLead(ReplicaCause cause) {
        return cause instanceof Behind || cause instanceof OnFullDisk;
    }

    /** What an election of a replica that lacks records would cost; empty if there is none or none is needed. */
    private static String uncleanElection(List<PartitionHealth> alike) {
        PartitionHealth first = alike.getFirst();
        boolean isElectionDue = first.lastInSync().stream().anyMatch(PartitionFindings::mayLead);
        List<Integer> others = first.outOfSync().stream().filter(PartitionFindings::mayLead)
                .map(ReplicaCause::brokerId).toList();
        if (isElectionDue || others.isEmpty())
            return "";
        boolean isOneTopic = alike.stream()
                .allMatch(each -> each.partition().topic().equals(first.partition().topic()));
        String which = isOneTopic ? first.partition().topic() : "TOPIC";
        String partition = alike.size() == 1 ? " --partition " + first.partition().partition() : "";
        return "Only if those records are lost permanently: 'tidemark elect unclean --topic %s%s --yes' lets %s lead, and acknowledged records that it lacks are gone."
                .formatted(which, partition, Wording.named("replica", others));
    }
}
