package io.tidemark.testing.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The parent limits JUnit and AssertJ to tests, also where a dependency needs them to run. A harness that lacks them
 * passes its own tests, and fails when its script starts it.
 */
class HarnessClassPathTest {
    private static final Pattern WIDENED = Pattern
            .compile("<artifactId>(.+)</artifactId>\\s+<scope>compile<");

    @ParameterizedTest
    @ValueSource(strings = {"bench", "faults"})
    void aHarnessRunsWithTheTestLibrariesOfTheClusterModule(String harness) throws IOException {
        assertThat(widened(harness)).isNotEmpty().containsAll(widened("cluster"));
    }

    private static List<String> widened(String module) throws IOException {
        String pom = Files.readString(SourceTree.ROOT.resolve("testing", module, "pom.xml"));
        return WIDENED.matcher(pom).results().map(each -> each.group(1)).toList();
    }
}
