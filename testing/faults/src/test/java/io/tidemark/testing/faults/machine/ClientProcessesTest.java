package io.tidemark.testing.faults.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.history.HistoryWriter;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.history.OperationStep.Polled;
import io.tidemark.cli.verify.history.OperationStep.ReadRecordValue;
import io.tidemark.cli.verify.history.OperationStep.Sent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what counts as the progress of a workload. */
class ClientProcessesTest {
    private final MachineShell shell = (_, command) -> CommandResult.ofLocal(command);

    @TempDir
    Path directory;

    private boolean isIdle(Path history, long size) throws IOException {
        return !shell.shell(1, ClientProcesses.IDLE, history + ":" + size).isEmpty();
    }

    private static void add(HistoryWriter history, OperationKind kind, OperationResult result,
            OperationStep step) {
        history.end(history.begin(1, kind, "", List.of(step)), result, "", List.of(step));
    }

    @Test
    void onlyAFurtherRecordThatWasConfirmedOrReceivedIsProgress() throws IOException {
        Path file = directory.resolve("history.jsonl");
        assertThat(isIdle(file, 0)).isTrue();
        try (HistoryWriter history = new HistoryWriter(file)) {
            add(history, OperationKind.POLL, OperationResult.OK, new Polled("a", 0, List.of()));
            add(history, OperationKind.SEND, OperationResult.UNKNOWN, new Sent("a", 0, 1, 0));
            assertThat(isIdle(file, 0)).isTrue();

            add(history, OperationKind.SEND, OperationResult.OK, new Sent("a", 0, 2, 1));
            assertThat(isIdle(file, 0)).isFalse();

            long size = Files.size(file);
            assertThat(isIdle(file, size)).isTrue();
            add(history, OperationKind.POLL, OperationResult.OK,
                    new Polled("a", 0, List.of(new ReadRecordValue(1, 2))));
            assertThat(isIdle(file, size)).isFalse();
        }
    }
}
