package io.tidemark.testing.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.mutation.MutatedProduct;
import io.tidemark.testing.model.search.Counterexample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The search finds each inserted bug. Its counterexamples are kept in {@code stories}, and a normal run only repeats
 * them. The search runs in the campaign, and for a bug that has no story: it then writes one.
 */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class ProtocolBugsTest {
    private static final Path STORIES = Path.of(System.getProperty("tidemark.root", "../.."),
            "testing/model/stories");

    static Stream<ProtocolBug> bugs() {
        return Stream.of(ProtocolBug.values())
                .filter(each -> each.name().contains(System.getProperty("mutation", "")));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void isFound(ProtocolBug bug, @TempDir Path patched) throws Exception {
        BiFunction<String, List<String>, Optional<String>> inBrokenProduct = hunt(bug, patched);
        Path file = STORIES.resolve(bug.name().toLowerCase(Locale.ROOT).replace('_', '-') + ".txt");
        if (Campaign.isRunning() || !Files.exists(file)) {
            Optional<String> found = inBrokenProduct.apply(bug.name(), List.of());
            assertThat(found).as("a counterexample").isPresent();
            if (!Files.exists(file))
                Files.writeString(file, found.orElseThrow());
        }
        List<String> story = Counterexample.storyOf(Files.readString(file));
        assertThat(inBrokenProduct.apply(bug.name(), story))
                .as("a violation by %s; delete it to search for another story", file).isPresent();
        assertThat(new BugHunt().apply(bug.name(), story)).as("the same story without the bug").isEmpty();
    }

    @SuppressWarnings("unchecked")
    private static BiFunction<String, List<String>, Optional<String>> hunt(ProtocolBug bug, Path patched)
            throws IOException, ReflectiveOperationException {
        return (BiFunction<String, List<String>, Optional<String>>) new MutatedProduct(bug.change(), patched)
                .loadClass(BugHunt.class.getName()).getDeclaredConstructor().newInstance();
    }
}
