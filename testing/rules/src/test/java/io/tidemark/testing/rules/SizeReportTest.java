package io.tidemark.testing.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/**
 * Writes the report of large packages, files and methods. No size fails the build, since code that is cut to fit a
 * limit is harder to read than code that exceeds it.
 */
class SizeReportTest {
    private static final Path REPORT = SourceTree.ROOT.resolve("target/test/sizes.txt");

    @AfterAll
    static void writeReport() throws IOException {
        Files.createDirectories(REPORT.getParent());
        Files.write(REPORT, report(SourceTree.javaFiles()));
    }

    /** Returns a line for each size above its guideline, the largest excess first. */
    private static List<String> report(List<SourceFile> files) {
        List<Size> sizes = new ArrayList<>();
        ParsedSource.parse(files).forEach(source -> sizes.addAll(Sizes.of(source)));
        files.stream().filter(file -> !file.isPackageInfo())
                .collect(Collectors.groupingBy(SourceFile::folder))
                .forEach((folder, types) -> sizes.add(Size.ofPackage(folder, types.size())));
        return sizes.stream().filter(size -> size.ratio() > 1)
                .sorted(Comparator.comparingDouble(Size::ratio).reversed().thenComparing(Size::name))
                .map(Size::toString).toList();
    }

    @Test
    void listsWhatExceedsItsGuidelineTheLargestExcessFirst() {
        List<SourceFile> files = new ArrayList<>(List.of(withMethod("a/src/main/Fits.java", 30),
                withMethod("a/src/main/Long.java", 31), withMethod("a/src/test/Fits.java", 60),
                withMethod("a/src/test/Long.java", 499)));
        IntStream.range(0, 50).forEach(each -> files.add(withMethod("b/src/main/T" + each + ".java", 2)));

        assertThat(report(files)).containsExactly("499 lines, above 60: a/src/test/Long.java#A.run()",
                "50 files, above 40: b/src/main", "31 lines, above 30: a/src/main/Long.java#A.run()",
                "501 lines, above 500: a/src/test/Long.java");
    }

    @Test
    void aMethodIsMeasuredFromItsNameToItsLastBrace() {
        SourceFile file = new SourceFile("A.java", """
                class A {
                    /** Not counted. */
                    @Override
                    void run(int a, java.util.List<String> b) {
                        a++;
                    }

                    static class B {
                        B() {}
                    }
                }
                """);
        assertThat(Sizes.of(ParsedSource.parse(file))).containsExactly(Size.ofFile(file),
                Size.ofMethod(file, "A.run(int,java.util.List<String>)", 3),
                Size.ofMethod(file, "A.B.new()", 1));
    }

    private static SourceFile withMethod(String path, int lines) {
        return new SourceFile(path, "class A {\nvoid run() {" + "\n".repeat(lines - 1) + "}\n}\n");
    }
}
