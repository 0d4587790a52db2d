package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Logs that wait together share their work, and each is done once. */
class BatchingQueueTest {
    private final List<List<Integer>> batches = new ArrayList<>();
    private final List<Integer> done = new ArrayList<>();
    private final BatchingQueue<Integer> queue = new BatchingQueue<>(6, batches::add);

    @Test
    void fewLogsShareNoWork() {
        add(5).forEach(Runnable::run);
        assertThat(batches).isEmpty();
        assertThat(done).containsExactly(0, 1, 2, 3, 4);
    }

    @Test
    void manyLogsFormOneBatch() {
        add(6).forEach(Runnable::run);
        assertThat(batches).containsExactly(List.of(0, 1, 2, 3, 4, 5));
        assertThat(done).containsExactly(0, 1, 2, 3, 4, 5);
    }

    private List<Runnable> add(int count) {
        return IntStream.range(0, count).mapToObj(log -> queue.add(log, () -> done.add(log))).toList();
    }
}
