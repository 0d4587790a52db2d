package io.tidemark.testing.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the targets without Jazzer. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FuzzReplayTest {
    /** Has a folder for each target, with the inputs that once failed. */
    private static final Path FINDINGS = Path.of(System.getProperty("tidemark.root"),
            "testing/fuzz/findings");

    @ParameterizedTest
    @MethodSource("io.tidemark.testing.fuzz.FuzzTargets#names")
    void validInputsAreAccepted(String name) throws Exception {
        BoundedTarget bounded = FuzzTargets.create(name);
        List<byte[]> inputs = bounded.target().validInputs();
        assertThat(inputs).isNotEmpty();
        for (int i = 0; i < inputs.size(); i++)
            assertThat(bounded.accepts(inputs.get(i))).as("input %d of %s", i, name).isTrue();
    }

    @ParameterizedTest
    @MethodSource("findings")
    void findingsStayFixed(Path file) throws Exception {
        BoundedTarget bounded = FuzzTargets.create(FINDINGS.relativize(file).getName(0).toString());
        assertThatCode(() -> bounded.accepts(Files.readAllBytes(file))).as("%s", file)
                .doesNotThrowAnyException();
    }

    static List<Path> findings() throws IOException {
        try (Stream<Path> files = Files.walk(FINDINGS)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
