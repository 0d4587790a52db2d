package io.tidemark.testing.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the lists that divide the tests into tiers. Surefire ignores an unknown name. */
class TestTiersTest {
    @ParameterizedTest
    @CsvSource({"slow-unit-tests.txt, Test", "quick-end-to-end-tests.txt, IT", "nightly-tests.txt, ''"})
    void eachLineNamesATestClassOfTheListsKind(String list, String suffix) throws IOException {
        List<String> classes = SourceTree.javaFiles().stream()
                .map(file -> Path.of(file.path()).getFileName().toString().replace(".java", ""))
                .filter(name -> name.endsWith(suffix)).toList();

        assertThat(Files.readAllLines(SourceTree.ROOT.resolve("testing/tiers").resolve(list)))
                .filteredOn(line -> !line.isBlank() && !line.startsWith("#")).isNotEmpty()
                .doesNotHaveDuplicates()
                .allMatch(classes::contains, "a class whose name ends in " + suffix);
    }
}
