package io.tidemark.testing.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Tests that a run without a verdict says why, and never exits with the code of a broken promise. */
class FaultsMainTest {
    private final StringWriter err = new StringWriter();
    private final CommandLine command = FaultsMain.commandLine().setErr(new PrintWriter(err, true));

    @Test
    void aProfileIsRefusedInContainers() {
        assertThat(command.execute("--profile", "cloud", "--containers")).isEqualTo(2);
        assertThat(err.toString()).contains("--profile excludes --containers");
    }

    @Test
    void aRunWithoutFaultsNeedsASaturatingLoad() {
        assertThat(command.execute("--faults", "none")).isEqualTo(2);
        assertThat(err.toString()).contains("--faults none needs --load saturating");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --faults kill,kill-rack         | The fault kill-rack needs --racks
            --nodes 5 --faults power-rack   | The fault power-rack needs --racks
            --nodes 12                      | --nodes is 3 or 5; --racks runs twelve
            --racks --nodes 3               | --racks excludes --nodes
            --racks --against kafka         | --racks excludes --against
            --racks --combined              | --racks excludes --combined
            --racks --profile cloud         | --racks excludes --profile
            --racks --registry              | --racks excludes --registry
            --racks --upgrade-from earlier  | --racks excludes --upgrade-from
            --racks --load saturating       | --racks excludes --load saturating
            --racks --workload plain,topics | --racks excludes the workload topics
            --racks 3                       | Unmatched argument
            """)
    void optionsThatDoNotFitRacksGetOneLine(String arguments, String message) {
        assertThat(command.execute(arguments.split(" ", -1))).isEqualTo(2);
        assertThat(err.toString()).hasLineCount(1).startsWith("faults: " + message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --file-system zfs                 | --file-system is ext4 or xfs
            --file-system ext4 --containers   | --file-system excludes --containers
            --file-system xfs --profile cloud | --file-system xfs excludes --profile
            """)
    void aFileSystemThatTheRunCannotHaveGetsOneLine(String arguments, String message) {
        assertThat(command.execute(arguments.split(" ", -1))).isEqualTo(2);
        assertThat(err.toString()).hasLineCount(1).startsWith("faults: " + message);
    }

    @Test
    void aMisspeltFaultGetsOneLineWithTheKnownOnes() {
        assertThat(command.execute("--containers", "--faults", "kil")).isEqualTo(2);

        assertThat(err.toString()).hasLineCount(1)
                .startsWith("faults: There is no fault 'kil'. There are kill, ");
    }

    @Test
    void readersWithoutAWriterAreRefusedBeforeAnythingStarts(@TempDir Path runs) {
        assertThat(command.execute("--containers", "--workload", "share,topics", "--dir", runs.toString()))
                .isEqualTo(2);

        assertThat(err.toString()).contains("[share, topics] have nothing to read");
        assertThat(runs).isEmptyDirectory();
    }

    @Test
    void aFailureOfTheHarnessIsNoBrokenPromise() throws Exception {
        assertThat(command.getExecutionExceptionHandler().handleExecutionException(
                new IllegalStateException("unexpected"), command, command.parseArgs())).isEqualTo(2);

        assertThat(err.toString()).contains("IllegalStateException: unexpected");
    }
}
