package io.tidemark.common.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.balance.MoveExecutor.Ended;
import io.tidemark.common.balance.MoveExecutor.State;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MoveExecutorTest {
    private record Numbered(int number, List<Integer> from, List<Integer> to,
            long bytes) implements ReplicaMove {}

    private final MoveExecutor<Numbered> executor = new MoveExecutor<>(2, 1);

    private static Numbered copy(int number) {
        return new Numbered(number, List.of(1), List.of(2), 100);
    }

    @Test
    void movesThatCopyNothingHaveALimitOfTheirOwn() {
        executor.plan(IntStream.rangeClosed(0, MoveExecutor.MAX_WITHOUT_COPY)
                .mapToObj(each -> new Numbered(each, List.of(1, 2), List.of(2, 1), MoveExecutor.LARGE_BYTES))
                .toList());

        assertThat(executor.start(_ -> true)).hasSize(MoveExecutor.MAX_WITHOUT_COPY);
        assertThat(executor.waitingCount()).isOne();
    }

    @Test
    void anAdoptedMoveTakesAPlaceAndAnImpossibleOneDoesNot() {
        executor.adopt(copy(0));
        executor.plan(List.of(copy(1), copy(2), copy(3)));

        assertThat(executor.start(move -> move.number() != 1)).containsExactly(copy(2));
        assertThat(executor.unfinished()).containsExactly(copy(0), copy(2), copy(3));
    }

    @Test
    void onlyMovesThatAreDoneOrReplacedAreReported() {
        List<State> states = List.of(State.UNDER_WAY, State.DONE, State.REPLACED, State.ABANDONED);
        IntStream.range(0, states.size()).forEach(each -> executor.adopt(copy(each)));

        assertThat(executor.observe(move -> states.get(move.number())))
                .isEqualTo(new Ended<>(List.of(copy(1)), List.of(copy(2))));
        assertThat(executor.active()).containsExactly(copy(0));
    }
}
