package io.tidemark.broker.group.assignor;

import io.tidemark.broker.group.assignor.ApplicationMembers.Runner;
import io.tidemark.broker.group.topology.Subtopology;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Distributes the tasks of a Kafka Streams application. Each member gets the same number of active tasks, and keeps as
 * many as that permits; the others go where their state is. Each stateful task has standby copies in other processes. One
 * that moves to a process without its state stays where it is, until the new member has warmed up.
 * An instance is used once, by one thread.
 */
public final class StickyTaskAssignor {
    private static final Comparator<Member> BY_ACTIVE = Comparator.comparingInt((Member each) -> each.active)
            .thenComparing(each -> each.id);
    private static final Comparator<Member> BY_LOAD = Comparator
            .comparingInt((Member each) -> each.roles.size()).thenComparing(each -> each.id);

    private static final class Member {
        private final String id;
        private final Runner runner;
        private final Instance process;
        private final SortedMap<TaskId, TaskRole> roles = new TreeMap<>();
        private int active;

        private Member(String id, Runner runner, Instance process) {
            this.id = id;
            this.runner = runner;
            this.process = process;
        }
    }

    /** Members that share a state directory. */
    private static final class Instance {
        private final List<Member> members = new ArrayList<>();
        private final Set<TaskId> tasks = new HashSet<>();

        private double load() {
            return (double) tasks.size() / members.size();
        }
    }

    private final ApplicationMembers application;
    private final List<Member> members = new ArrayList<>();
    private final Collection<Instance> processes;
    /** Sorted by subtopology, so that each one is spread evenly over members that take turns. */
    private final Set<TaskId> unassigned = new LinkedHashSet<>();
    private final Set<TaskId> stateful = new LinkedHashSet<>();
    /** The processes that have each task. */
    private final Map<TaskId, List<Instance>> holders = new HashMap<>();
    /** How many active tasks each member gets, and how many members get one more. */
    private final int quota;
    private int extras;

    private StickyTaskAssignor(ApplicationMembers application) {
        this.application = application;
        Map<String, Instance> byId = new TreeMap<>();
        application.members().forEach((id, runner) -> {
            Instance process = byId.computeIfAbsent(runner.processId(), _ -> new Instance());
            Member member = new Member(id, runner, process);
            process.members.add(member);
            members.add(member);
        });
        processes = byId.values();
        for (Subtopology each : application.topology().subtopologies()) {
            for (int partition = 0; partition < application.plan().tasks(each); partition++) {
                TaskId task = new TaskId(each.id(), partition);
                unassigned.add(task);
                if (each.isStateful())
                    stateful.add(task);
            }
        }
        quota = members.isEmpty() ? 0 : unassigned.size() / members.size();
        extras = members.isEmpty() ? 0 : unassigned.size() % members.size();
    }

    /** Returns the tasks of each member. Each task is active on exactly one, if there are members. */
    public static Map<String, Tasks> assign(ApplicationMembers application) {
        StickyTaskAssignor assignor = new StickyTaskAssignor(application);
        assignor.keepActive();
        assignor.followState();
        assignor.distributeActive();
        for (int copy = 0; copy < application.standbys(); copy++)
            assignor.addStandbys();
        assignor.warmUp();
        return assignor.result();
    }

    private boolean mayTakeActive(Member member) {
        return member.active < quota || (member.active == quota && extras > 0);
    }

    private void giveActive(TaskId task, Member member) {
        if (member.active == quota)
            extras--;
        member.active++;
        unassigned.remove(task);
        give(task, member, TaskRole.ACTIVE);
    }

    private void give(TaskId task, Member member, TaskRole role) {
        member.roles.put(task, role);
        member.process.tasks.add(task);
        holders.computeIfAbsent(task, _ -> new ArrayList<>()).add(member.process);
    }

    /**
     * Leaves each member its active tasks, up to its share: of each subtopology about as many, and rather those with state.
     */
    private void keepActive() {
        for (Member member : members) {
            member.runner.before().roles().entrySet().stream()
                    .filter(each -> each.getValue() == TaskRole.ACTIVE).map(Map.Entry::getKey)
                    .sorted(Comparator.comparingInt(TaskId::partition)
                            .thenComparing(each -> !stateful.contains(each))
                            .thenComparing(TaskId::subtopologyId))
                    .filter(unassigned::contains).forEach(task -> {
                        if (mayTakeActive(member))
                            giveActive(task, member);
                    });
        }
    }

    /** Gives tasks to members that have, or may have, their state. */
    private void followState() {
        Map<TaskId, List<Member>> candidates = new HashMap<>();
        for (Member member : members) {
            Set<TaskId> known = new HashSet<>(member.runner.before().roles().keySet());
            known.addAll(member.runner.offsets().told().keySet());
            for (TaskId each : known) {
                if (unassigned.contains(each))
                    candidates.computeIfAbsent(each, _ -> new ArrayList<>()).addAll(member.process.members);
            }
        }
        for (TaskId task : List.copyOf(unassigned)) {
            candidates.getOrDefault(task, List.of()).stream().filter(this::mayTakeActive)
                    .max(Comparator.comparingLong((Member each) -> stateOf(task, each.process))
                            .thenComparing(BY_ACTIVE.reversed()))
                    .ifPresent(member -> giveActive(task, member));
        }
    }

    /** Returns how much state of a task a process has: the most that one of its members has told, or can have. */
    private static long stateOf(TaskId task, Instance process) {
        long most = 0;
        for (Member each : process.members) {
            if (each.runner.before().roles().get(task) == TaskRole.ACTIVE)
                return Long.MAX_VALUE;
            long told = each.runner.offsets().told().getOrDefault(task, 0L);
            most = Math.max(most, each.runner.before().roles().containsKey(task) ? Math.max(told, 1) : told);
        }
        return most;
    }

    /** Gives the rest of the active tasks to the members with the fewest. */
    private void distributeActive() {
        PriorityQueue<Member> byActive = new PriorityQueue<>(BY_ACTIVE);
        byActive.addAll(members);
        for (TaskId task : List.copyOf(unassigned)) {
            Member member = byActive.poll();
            if (member == null)
                return;
            giveActive(task, member);
            byActive.add(member);
        }
    }

    /** Adds a copy of each stateful task in a process that has none, if there is one. */
    private void addStandbys() {
        int total = members.stream().mapToInt(each -> each.roles.size()).sum() + stateful.size();
        double fairLoad = Math.ceil((double) total / Math.max(1, members.size()));
        for (TaskId task : stateful) {
            processes.stream().filter(each -> !each.tasks.contains(task))
                    .min(Comparator.comparingInt((Instance each) -> commonTags(task, each))
                            .thenComparing(each -> each.load() >= fairLoad || stateOf(task, each) == 0)
                            .thenComparingDouble(Instance::load).thenComparing(each -> first(each).id))
                    .ifPresent(each -> give(task, memberFor(task, each), TaskRole.STANDBY));
        }
    }

    private static Member first(Instance process) {
        return process.members.getFirst();
    }

    /** Counts in how many tags a process equals one that has the task already. */
    private int commonTags(TaskId task, Instance process) {
        int common = 0;
        for (String tag : application.rackTags()) {
            String value = first(process).runner.clientTags().get(tag);
            if (holders.getOrDefault(task, List.of()).stream().anyMatch(each -> isEqual(value, each, tag)))
                common++;
        }
        return common;
    }

    private static boolean isEqual(@Nullable String value, Instance process, String tag) {
        return Objects.equals(value, first(process).runner.clientTags().get(tag));
    }

    /** Returns the member of a process that had the task, or else the one with the fewest. */
    private static Member memberFor(TaskId task, Instance process) {
        return process.members.stream()
                .min(Comparator.comparing((Member each) -> !each.runner.before().roles().containsKey(task))
                        .thenComparing(BY_LOAD))
                .orElseThrow();
    }

    /** Leaves active tasks where they are for which their new process has no state yet, and lets that build it up. */
    private void warmUp() {
        int left = application.warmups();
        if (left == 0)
            return;
        Map<TaskId, Member> present = new HashMap<>();
        for (Member member : members) {
            member.runner.before().roles().forEach((task, role) -> {
                if (role == TaskRole.ACTIVE)
                    present.put(task, member);
            });
        }
        for (TaskId task : stateful) {
            Member from = present.get(task);
            Member to = members.stream().filter(each -> each.roles.get(task) == TaskRole.ACTIVE).findFirst()
                    .orElse(null);
            if (from == null || to == null || from.process == to.process || isWarm(task, to.process, from))
                continue;
            boolean hasCopy = to.runner.before().roles().containsKey(task);
            from.process.members.forEach(each -> each.roles.remove(task));
            from.roles.put(task, TaskRole.ACTIVE);
            if (left > 0)
                to.roles.put(task, TaskRole.WARMUP);
            else if (hasCopy)
                to.roles.put(task, TaskRole.STANDBY);
            else
                to.roles.remove(task);
            left--;
        }
    }

    /** Whether a process can go on with a task at once. With few records in all, even one without any state can. */
    private boolean isWarm(TaskId task, Instance process, Member present) {
        Long all = present.runner.offsets().ends().get(task);
        return (all != null && all <= application.acceptableLag()) || process.members.stream()
                .anyMatch(each -> each.runner.offsets().isComplete(task, application.acceptableLag()));
    }

    private Map<String, Tasks> result() {
        Map<String, Tasks> result = new HashMap<>();
        members.forEach(each -> result.put(each.id, new Tasks(each.roles)));
        return result;
    }
}
