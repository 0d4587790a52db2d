package io.tidemark.broker.group.assignor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.assignor.ApplicationMembers.Runner;
import io.tidemark.broker.group.topology.InternalTopic;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.Subtopology;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import io.tidemark.broker.group.topology.TopologyPlan;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StickyTaskAssignorTest {
    private static final long ACCEPTABLE_LAG = 100;

    /** Members by their ids; {@code p1t2} is the second one of the process {@code p1}. */
    private final TreeMap<String, Runner> members = new TreeMap<>();
    private int standbys;
    private int warmups;
    private List<String> rackTags = List.of();

    /** An application whose subtopology 0 has no state, and 1 has some; both have this many tasks. */
    private Map<String, Tasks> assign(int partitions) {
        StreamsTopology topology = new StreamsTopology(0,
                List.of(new Subtopology("0", List.of("a"), List.of(), List.of(), List.of(), List.of()),
                        new Subtopology("1", List.of("a"), List.of(), List.of(),
                                List.of(new InternalTopic("c", 0, (short) 0, new TreeMap<>())), List.of())));
        TopologyPlan plan = new TopologyPlan(topology, Map.of("a", partitions), List.of(), null);
        Map<String, Tasks> assigned = StickyTaskAssignor.assign(
                new ApplicationMembers(plan, members, standbys, rackTags, warmups, ACCEPTABLE_LAG));
        requireOneActiveEach(assigned, partitions);
        return assigned;
    }

    private static void requireOneActiveEach(Map<String, Tasks> assigned, int partitions) {
        Map<TaskId, Integer> active = new HashMap<>();
        assigned.values().forEach(tasks -> tasks.roles().forEach((task, role) -> {
            if (role == TaskRole.ACTIVE)
                active.merge(task, 1, Integer::sum);
        }));
        assertThat(active).hasSize(2 * partitions);
        assertThat(active.values()).containsOnly(1);
    }

    private void join(String... ids) {
        for (String each : ids)
            members.put(each, new Runner(each.substring(0, 2), Map.of(), Tasks.NONE, StateOffsets.NONE));
    }

    /** Lets the members begin from what they have been given. */
    private void keep(Map<String, Tasks> assigned) {
        members.replaceAll((id, each) -> new Runner(each.processId(), each.clientTags(),
                assigned.getOrDefault(id, Tasks.NONE), each.offsets()));
    }

    private void tellState(String id, TaskId task, long told, long end) {
        Runner runner = Objects.requireNonNull(members.get(id));
        members.put(id, new Runner(runner.processId(), runner.clientTags(), runner.before(),
                new StateOffsets(Map.of(task, told), Map.of(task, end))));
    }

    private static long count(Tasks tasks, TaskRole role) {
        return tasks.roles().values().stream().filter(role::equals).count();
    }

    private static int moved(Map<String, Tasks> from, Map<String, Tasks> to) {
        int moved = 0;
        for (Map.Entry<String, Tasks> each : to.entrySet()) {
            Tasks before = from.getOrDefault(each.getKey(), Tasks.NONE);
            moved += (int) each.getValue().roles().entrySet().stream()
                    .filter(task -> !before.has(task.getKey(), task.getValue())).count();
        }
        return moved;
    }

    @Test
    void eachMemberGetsTheSameShareOfEachSubtopology() {
        join("p1t1", "p1t2", "p2t1");
        assertThat(assign(6).values()).allSatisfy(tasks -> {
            assertThat(tasks.bySubtopology(TaskRole.ACTIVE).get("0")).hasSize(2);
            assertThat(tasks.bySubtopology(TaskRole.ACTIVE).get("1")).hasSize(2);
        });
    }

    @Test
    void noMoreTasksMoveThanNecessary() {
        join("p1t1", "p2t1");
        Map<String, Tasks> two = assign(6);
        keep(two);
        assertThat(moved(two, assign(6))).isZero();

        join("p3t1");
        Map<String, Tasks> three = assign(6);
        assertThat(moved(two, three)).isEqualTo(4);
        assertThat(three.values()).allMatch(each -> count(each, TaskRole.ACTIVE) == 4);

        keep(three);
        members.remove("p1t1");
        assertThat(moved(three, assign(6))).isEqualTo(4);
    }

    @Test
    void standbysAreInOtherProcessesAndTakeOver() {
        standbys = 1;
        join("p1t1", "p1t2", "p2t1", "p3t1");
        Map<String, Tasks> assigned = assign(8);
        assertThat(assigned.values().stream().mapToLong(each -> count(each, TaskRole.STANDBY)).sum())
                .isEqualTo(8);
        Map<TaskId, Set<String>> processes = new HashMap<>();
        assigned.forEach((id, tasks) -> tasks.roles().keySet().forEach(task -> assertThat(
                processes.computeIfAbsent(task, _ -> new HashSet<>()).add(id.substring(0, 2))).isTrue()));

        keep(assigned);
        Tasks lost = Objects.requireNonNull(assigned.get("p3t1"));
        members.remove("p3t1");
        Map<String, Tasks> after = assign(8);
        lost.roles().forEach((task, role) -> {
            if (role == TaskRole.ACTIVE && task.subtopologyId().equals("1"))
                assertThat(after.entrySet()).anyMatch(each -> each.getValue().has(task, TaskRole.ACTIVE)
                        && assigned.entrySet().stream()
                                .anyMatch(old -> old.getKey().substring(0, 2)
                                        .equals(each.getKey().substring(0, 2))
                                        && old.getValue().has(task, TaskRole.STANDBY)));
        });
    }

    @Test
    void withOneProcessThereAreNoStandbys() {
        standbys = 2;
        join("p1t1", "p1t2");
        assertThat(assign(3).values()).allMatch(each -> count(each, TaskRole.STANDBY) == 0);
    }

    @Test
    void copiesAreSpreadOverTheValuesOfATag() {
        standbys = 1;
        rackTags = List.of("zone");
        for (int process = 1; process <= 4; process++)
            members.put("p" + process, new Runner("p" + process, Map.of("zone", process <= 2 ? "a" : "b"),
                    Tasks.NONE, StateOffsets.NONE));
        Map<TaskId, Set<String>> zones = new HashMap<>();
        assign(8).forEach((id, tasks) -> tasks.roles().keySet()
                .forEach(task -> zones.computeIfAbsent(task, _ -> new HashSet<>())
                        .add(Objects.requireNonNull(members.get(id)).clientTags().getOrDefault("zone", ""))));
        assertThat(zones).allSatisfy((task, found) -> assertThat(found)
                .hasSize(task.subtopologyId().equals("1") ? 2 : 1));
    }

    @Test
    void aStatefulTaskMovesOnceItsNewMemberIsWarm() {
        warmups = 1;
        join("p1t1");
        keep(assign(4));
        join("p2t1");

        Map<String, Tasks> first = assign(4);
        Tasks given = Objects.requireNonNull(first.get("p2t1"));
        assertThat(given.bySubtopology(TaskRole.ACTIVE).keySet()).containsExactly("0");
        assertThat(count(given, TaskRole.WARMUP)).isEqualTo(1);

        TaskId warm = given.roles().entrySet().stream().filter(each -> each.getValue() == TaskRole.WARMUP)
                .map(Map.Entry::getKey).findFirst().orElseThrow();
        keep(first);
        tellState("p2t1", warm, 5_000, 90_000);
        assertThat(assign(4)).isEqualTo(first);
        tellState("p2t1", warm, 89_950, 90_000);
        Map<String, Tasks> second = assign(4);
        assertThat(Objects.requireNonNull(second.get("p2t1")).has(warm, TaskRole.ACTIVE)).isTrue();
        assertThat(count(Objects.requireNonNull(second.get("p2t1")), TaskRole.WARMUP)).isEqualTo(1);
    }

    @Test
    void aTaskWithLittleStateMovesAtOnce() {
        warmups = 1;
        join("p1t1");
        keep(assign(2));
        TaskId task = new TaskId("1", 1);
        tellState("p1t1", task, 10, 10);
        join("p2t1");
        assertThat(Objects.requireNonNull(assign(2).get("p2t1")).has(task, TaskRole.ACTIVE)).isTrue();
    }
}
