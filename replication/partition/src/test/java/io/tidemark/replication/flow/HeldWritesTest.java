package io.tidemark.replication.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeldWritesTest {
    private record NamedWrite(String writer, int bytes) implements IncomingWrite {
        @Override
        public Object connection() {
            return writer;
        }

        @Override
        public boolean awaitsReplication() {
            return true;
        }

        @Override
        public boolean isAbandoned() {
            return false;
        }

        @Override
        public long deadlineMs() {
            return Long.MAX_VALUE;
        }

        @Override
        public void proceed() {}

        @Override
        public void drop() {}
    }

    private final HeldWrites held = new HeldWrites();

    private void add(String writer, int... sizes) {
        for (int bytes : sizes)
            held.add(new NamedWrite(writer, bytes), 0);
    }

    private List<Integer> drain() {
        List<Integer> sizes = new ArrayList<>();
        while (!held.isEmpty()) {
            IncomingWrite first = held.firstWrites().findFirst().orElseThrow();
            held.remove(first, 0);
            sizes.add(first.bytes());
        }
        return sizes;
    }

    @Test
    void connectionsGetEqualBytesAndKeepTheirOrder() {
        add("a", 1_000, 1, 1_001);
        add("b", 400, 401, 402);
        assertThat(drain()).containsExactly(400, 401, 1_000, 1, 402, 1_001);
        assertThat(held.hasWriteOf("a")).isFalse();
    }

    @Test
    void largeBatchWaitsForOneTurn() {
        int cost = HeldWrites.MAX_COST_BYTES;
        add("a", cost, cost);
        add("b", 1_000_000);
        assertThat(drain()).containsExactly(cost, 1_000_000, cost);
    }

    @Test
    void connectionKeepsItsOrderWhenItsLastWriteIsRemoved() {
        add("a", 1_000, 2);
        held.removeAll(each -> each.bytes() == 2, 0);
        add("a", 3);
        assertThat(drain()).containsExactly(1_000, 3);
    }
}
