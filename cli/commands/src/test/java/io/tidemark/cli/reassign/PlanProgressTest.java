package io.tidemark.cli.reassign;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.plan.PlannedMove;
import io.tidemark.common.balance.MoveExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;

class PlanProgressTest {
    private static PlannedMove move(int partition, List<Integer> from, List<Integer> to) {
        return new PlannedMove(new TopicPartition("t", partition), from, to, 100);
    }

    private static Map<TopicPartition, TopicPartitionInfo> described(int partition, List<Integer> replicas,
            List<Integer> isr) {
        return Map.of(new TopicPartition("t", partition),
                new TopicPartitionInfo(partition, null, nodes(replicas),
                        nodes(isr)));
    }

    private static List<Node> nodes(List<Integer> ids) {
        return ids.stream().map(id -> new Node(id, "h", 1)).toList();
    }

    @Test
    void onlySomePartitionsAreCopiedAtOnceButNewOrdersNeedNotWait() {
        List<PlannedMove> moves = new ArrayList<>();
        for (int i = 0; i < 5; i++)
            moves.add(move(i, List.of(1, 2), List.of(1, 3)));
        moves.add(move(5, List.of(1, 2), List.of(2, 1)));
        PlanProgress progress = new PlanProgress(moves, List.of(), 2, 2);
        assertThat(progress.moves().start(_ -> true)).containsExactly(moves.get(5), moves.get(0),
                moves.get(1));
        assertThat(progress.moves().start(_ -> true)).isEmpty();
        progress.observe(Set.of(), described(0, List.of(1, 3), List.of(1, 3)));
        assertThat(progress.moves().start(_ -> true)).as("the others were deleted").containsExactly(
                moves.get(2),
                moves.get(3));
        assertThat(progress.moves().waitingCount()).isEqualTo(1);
        assertThat(progress.moves().unfinished()).containsExactly(moves.get(2), moves.get(3), moves.get(4));
    }

    @Test
    void fewerLargePartitionsThanSmallOnesAreCopiedAtOnce() {
        List<PlannedMove> moves = new ArrayList<>();
        for (int i = 0; i < 6; i++)
            moves.add(new PlannedMove(new TopicPartition("t", i), List.of(1), List.of(2),
                    i % 2 == 0 ? 100 : MoveExecutor.LARGE_BYTES));
        PlanProgress progress = new PlanProgress(moves, List.of(), 5, 1);
        assertThat(progress.moves().start(_ -> true)).containsExactly(moves.get(0), moves.get(1),
                moves.get(2));
        progress.observe(Set.of(), described(0, List.of(2), List.of(2)));
        assertThat(progress.moves().start(_ -> true)).containsExactly(moves.get(3), moves.get(4));
    }

    @Test
    void aMoveHasEndedWhenItsNewReplicasAreInSync() {
        PlanProgress progress = new PlanProgress(List.of(), List.of(move(0, List.of(1), List.of(1, 2))), 1,
                1);
        progress.observe(Set.of(new TopicPartition("t", 0)), described(0, List.of(1, 2), List.of(1)));
        assertThat(progress.moves().isEnded()).isFalse();
        progress.observe(Set.of(), described(0, List.of(1, 2), List.of(1, 2)));
        assertThat(progress.moves().isEnded()).isTrue();
        assertThat(progress.cancelled()).isEmpty();
    }

    @Test
    void aNewReplicaThatHasLeftTheIsrAgainIsNoCancellation() {
        List<PlannedMove> moves = List.of(move(0, List.of(1, 2), List.of(1, 3)),
                move(1, List.of(1), List.of(2)));
        PlanProgress progress = new PlanProgress(moves, List.of(), 1, 1);
        progress.moves().start(_ -> true);

        for (int i = 0; i < PlanProgress.ABSENCES; i++)
            progress.observe(Set.of(), described(0, List.of(1, 3), List.of(1)));

        assertThat(progress.cancelled()).isEmpty();
        assertThat(progress.moves().start(_ -> true)).containsExactly(moves.getLast());
    }

    @Test
    void aMoveThatSomebodyCancelledIsNotWaitedForAndNotCalledDone() {
        PlannedMove move = move(0, List.of(1, 2), List.of(1, 3));
        PlanProgress progress = new PlanProgress(List.of(move), List.of(), 1, 1);
        progress.moves().start(_ -> true);
        for (int i = 1; i < PlanProgress.ABSENCES; i++)
            progress.observe(Set.of(), described(0, List.of(1, 2), List.of(1, 2)));
        assertThat(progress.moves().isEnded()).as("a broker may answer from old metadata").isFalse();
        progress.observe(Set.of(), described(0, List.of(1, 2), List.of(1, 2)));
        assertThat(progress.moves().isEnded()).isTrue();
        assertThat(progress.cancelled()).containsExactly(move);
    }

    @Test
    void aCancellationAlsoEndsTheMovesThatHaveNotStarted() {
        List<PlannedMove> moves = List.of(move(0, List.of(1), List.of(2)), move(1, List.of(1), List.of(2)));
        PlanProgress progress = new PlanProgress(moves, List.of(), 1, 1);
        progress.moves().start(_ -> true);
        for (int i = 0; i < PlanProgress.ABSENCES; i++)
            progress.observe(Set.of(), described(0, List.of(1), List.of(1)));

        assertThat(progress.moves().start(_ -> true)).isEmpty();
        assertThat(progress.cancelled()).isEqualTo(moves);
    }
}
