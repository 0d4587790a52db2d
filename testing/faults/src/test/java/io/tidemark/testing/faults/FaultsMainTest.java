package io.tidemark.testing.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
