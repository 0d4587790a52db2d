package io.tidemark.testing.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that a simple name is enough to find a type. */
class LayoutTest {
    private static List<SourceFile> types = List.of();

    @BeforeAll
    static void readSources() throws IOException {
        types = SourceTree.javaFiles().stream().filter(file -> !file.isPackageInfo()).toList();
        assertThat(types).as("sources below " + SourceTree.ROOT).hasSizeGreaterThan(20);
    }

    @Test
    void noTwoTypesShareAName() {
        Map<String, List<String>> paths = types.stream().collect(Collectors.groupingBy(SourceFile::name,
                TreeMap::new, Collectors.mapping(SourceFile::path, Collectors.toList())));
        paths.values().removeIf(each -> each.size() == 1);
        assertThat(paths).as("types of which one needs a name that says more").isEmpty();
    }
}
