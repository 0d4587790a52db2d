package io.tidemark.testing.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks the layout of the sources: the size of packages, and the uniqueness of type names. */
class LayoutTest {
    /** The maximum number of files in a package of one source folder, without its package-info. */
    private static final int MAX_PACKAGE_FILES = 40;

    private static List<SourceFile> types = List.of();

    @BeforeAll
    static void readSources() throws IOException {
        types = SourceTree.javaFiles().stream().filter(file -> !file.isPackageInfo()).toList();
        assertThat(types).as("sources below " + SourceTree.ROOT).hasSizeGreaterThan(20);
    }

    @Test
    void noPackageHasMoreThanFortyFiles() {
        Map<String, Long> sizes = types.stream()
                .collect(Collectors.groupingBy(SourceFile::folder, TreeMap::new, Collectors.counting()));
        sizes.values().removeIf(size -> size <= MAX_PACKAGE_FILES);
        assertThat(sizes).as("packages to divide by subject").isEmpty();
    }

    @Test
    void noTwoTypesShareAName() {
        Map<String, List<String>> paths = types.stream().collect(Collectors.groupingBy(SourceFile::name,
                TreeMap::new, Collectors.mapping(SourceFile::path, Collectors.toList())));
        paths.values().removeIf(each -> each.size() == 1);
        assertThat(paths).as("types of which one needs a name that says more").isEmpty();
    }
}
