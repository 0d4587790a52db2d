package io.tidemark.testing.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the program that ends {@code scripts/test}, and its list of the tests that CI may skip. */
class TestTotalsTest {
    private static final Path PROGRAM = SourceTree.ROOT.resolve("scripts/lib/TestTotals.java");

    /** A test that passed, and skips of a method, of an invocation with parameters, and of a whole class. */
    private static final String REPORT = """
            <testsuite name="a.b.DiskIT" time="2.54" tests="4" failures="0" errors="0" skipped="3">
              <testcase classname="a.b.DiskIT" name="passes"/>
              <testcase classname="a.b.DiskIT" name="fills"><skipped message="needs root"/></testcase>
              <testcase classname="a.b.DiskIT" name="fillsTwice(int)[1]"><skipped message="needs root"/></testcase>
              <testcase classname="" name=""><skipped message="needs root"/></testcase>
            </testsuite>
            """;

    @TempDir
    Path root;

    private record Result(int exitCode, List<String> lines) {}

    private Result run(String... allowedSkips) throws IOException, InterruptedException {
        Path reports = Files.createDirectories(root.resolve("folder/module/target/surefire-reports"));
        Files.writeString(reports.resolve("TEST-a.b.DiskIT.xml"), REPORT);
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                PROGRAM.toString(), root.toString());
        if (allowedSkips.length > 0)
            builder.command().add(Files.write(root.resolve("skips.txt"), List.of(allowedSkips)).toString());
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output.lines().toList());
    }

    @Test
    void withoutAListEverySkipIsAllowed() throws Exception {
        Result result = run();
        assertThat(result.lines()).contains("skipped a.b.DiskIT.fills: needs root")
                .endsWith("1 passed, 0 failed, 3 skipped");
        assertThat(result.exitCode()).isZero();
    }

    @Test
    void theReportsOfATierAreCountedAndTheLongestClassIsListedFirst() throws Exception {
        Path quick = Files.createDirectories(root.resolve("folder/module/target/surefire-reports/quick"));
        Files.writeString(quick.resolve("TEST-a.LogTest.xml"), """
                <testsuite name="a.LogTest" time="11.0" tests="3" failures="1"/>
                """);

        assertThat(run().lines()).endsWith("3 passed, 1 failed, 3 skipped");
        assertThat(root.resolve("target/test/times.txt")).content().isEqualToNormalizingWhitespace("""
                11.0 s LogTest folder/module/target/surefire-reports/quick
                2.5 s DiskIT folder/module/target/surefire-reports
                """);
    }

    @Test
    void aListedClassMaySkipAnyOfItsTests() throws Exception {
        Result result = run("# a comment", "", "b.*IT | needs root");
        assertThat(result.lines()).endsWith("1 passed, 0 failed, 3 skipped");
        assertThat(result.exitCode()).isZero();
    }

    @Test
    void aSkipThatIsNotListedCountsAsAFailure() throws Exception {
        Result result = run("DiskIT#fillsTwice | needs root", "DiskIT#fill | another method",
                "IT | another class");
        assertThat(result.lines()).endsWith("1 passed, 2 failed, 1 skipped")
                .anyMatch(line -> line.matches("FAILED  a.b.DiskIT.fills: .*skips.txt.*needs root"));
        assertThat(result.exitCode()).isOne();
    }

    @Test
    void aTestOfACampaignMaySkipOnlyOutsideIt() throws Exception {
        Path reports = Files.createDirectories(root.resolve("folder/other/target/surefire-reports"));
        Files.writeString(reports.resolve("TEST-a.LongIT.xml"),
                """
                        <testsuite name="a.LongIT" time="0" tests="2" failures="0" skipped="2">
                          <testcase classname="a.LongIT" name="waits">
                            <skipped message="runs only in its campaign"/>
                          </testcase>
                          <testcase classname="a.LongIT" name="alerts"><skipped message="needs prometheus"/></testcase>
                        </testsuite>
                        """);
        assertThat(run("DiskIT | needs root").lines()).endsWith("1 passed, 1 failed, 4 skipped")
                .anyMatch(line -> line.startsWith("FAILED  a.LongIT.alerts"));
    }
}
