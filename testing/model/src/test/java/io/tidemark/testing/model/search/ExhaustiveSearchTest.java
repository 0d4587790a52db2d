package io.tidemark.testing.model.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ExhaustiveSearchTest {
    private static final int NONE = -1;

    /**
     * A counter that may be doubled up to 100, and makes progress by counting down to 0.
     *
     * @param trap a value from which it no longer counts down
     */
    private record DoublingCounter(int forbidden, int trap) implements StateSpace<Integer> {
        @Override
        public Integer initial() {
            return 1;
        }

        @Override
        public List<Transition<Integer>> transitions(Integer value) {
            List<Transition<Integer>> found = new ArrayList<>();
            if (value > 0)
                found.add(new Transition<>(value - 1, value != trap, () -> "Down."));
            if (value <= 50)
                found.add(new Transition<>(2 * value, false, () -> "Doubled."));
            return found;
        }

        @Override
        public @Nullable String violation(Integer value) {
            return value == forbidden ? "Forbidden." : null;
        }

        @Override
        public boolean isSettled(Integer value) {
            return value == 0;
        }

        @Override
        public List<String> describe(Integer value) {
            return List.of("at " + value);
        }
    }

    private static String reportOf(DoublingCounter counter) {
        return Objects.requireNonNull(ExhaustiveSearch.of(counter, 1_000).counterexample()).report();
    }

    @Test
    void eachStateIsVisitedOnce() {
        assertThat(ExhaustiveSearch.of(new DoublingCounter(NONE, NONE), 101))
                .isEqualTo(new ExhaustiveSearch.Verdict(101, 151, null));
    }

    @Test
    void searchThatTheLimitCutsShortFails() {
        assertThatIllegalStateException()
                .isThrownBy(() -> ExhaustiveSearch.of(new DoublingCounter(NONE, NONE), 100))
                .withMessageContaining("incomplete");
    }

    @Test
    void counterexampleIsAShortestStory() {
        assertThat(reportOf(new DoublingCounter(3, NONE))).isEqualTo("""
                Forbidden.

                      at 1
                 1. Doubled.
                      at 2
                 2. Doubled.
                      at 4
                 3. Down.
                      at 3
                """);
    }

    @Test
    void stateThatSettlesOnlyByLuckIsStuck() {
        String report = reportOf(new DoublingCounter(NONE, 7));
        assertThat(report).startsWith(ExhaustiveSearch.STUCK).endsWith("at 8\n");
    }

    @Test
    void storyFailsAgainOnlyWithTheFaultThatItShows() {
        for (DoublingCounter faulty : List.of(new DoublingCounter(3, NONE), new DoublingCounter(NONE, 7))) {
            List<String> story = Counterexample.storyOf(reportOf(faulty));
            assertThat(StoryReplay.of(faulty, story)).isEqualTo(new Counterexample(reportOf(faulty)));
            assertThat(StoryReplay.of(new DoublingCounter(NONE, NONE), story)).isNull();
        }
    }
}
