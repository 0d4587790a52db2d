package io.tidemark.testing.model;

import io.tidemark.testing.model.cluster.ReplicationModel;
import io.tidemark.testing.model.search.Counterexample;
import io.tidemark.testing.model.search.ExhaustiveSearch;
import io.tidemark.testing.model.search.StoryReplay;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Looks for a {@link ProtocolBug} in the product that was loaded with this class. Only types of the JDK are shared with
 * the test, which has the unchanged product.
 */
public final class BugHunt implements BiFunction<String, List<String>, Optional<String>> {
    private static final int MAX_STATES = 2_000_000;

    /**
     * Returns the report of a counterexample, if there is one.
     *
     * @param story the steps to try; without any, the bug's whole scope is searched
     */
    @Override
    public Optional<String> apply(String bug, List<String> story) {
        ReplicationModel model = new ReplicationModel(ProtocolBug.valueOf(bug).scope());
        return Optional.ofNullable(story.isEmpty() ? ExhaustiveSearch.of(model, MAX_STATES).counterexample()
                : StoryReplay.of(model, story)).map(Counterexample::report);
    }
}
