package io.tidemark.testing.faults.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.Operation;
import io.tidemark.cli.verify.history.OperationId;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.testing.faults.machine.FaultTopics;
import io.tidemark.testing.faults.result.WritePauses.WritePause;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which pauses count for a fault. */
class WritePausesTest {
    private static final HistoryClient CLIENT = new HistoryClient("c", 1, true, -1, false, "");

    private final WritePauses pauses = new WritePauses();
    private long operations;

    private Operation operation(OperationKind kind, String detail, long at, OperationResult result) {
        return new Operation(new OperationId("file", ++operations), CLIENT, kind, detail, at, at, result, "",
                List.of());
    }

    private void write(long at, OperationResult result) {
        pauses.ended(operation(OperationKind.SEND, "", at, result));
    }

    @Test
    void writesToTheSecondClusterDoNotEndAPause() {
        write(100, OperationResult.OK);
        pauses.begun(operation(OperationKind.FAULT, "kill", 110, OperationResult.OK));
        pauses.ended(new Operation(new OperationId("peer", 1), CLIENT, OperationKind.SEND, "", 500, 500,
                OperationResult.OK, "",
                List.of(new OperationStep.Sent(FaultTopics.MIRRORED, 0, 1, 0))));
        write(900, OperationResult.OK);
        assertThat(pauses.pauses()).containsExactly(new WritePause("kill", 800));
    }

    @Test
    void aPauseCountsForAllFaultsThatItOverlaps() {
        Operation kill = operation(OperationKind.FAULT, "kill", 110, OperationResult.OK);
        Operation cut = operation(OperationKind.FAULT, "cut", 140, OperationResult.OK);
        write(100, OperationResult.OK);
        pauses.begun(kill);
        write(120, OperationResult.OK);
        pauses.begun(cut);
        pauses.ended(kill);
        write(150, OperationResult.UNKNOWN);
        write(200, OperationResult.OK);
        write(900, OperationResult.OK);
        pauses.ended(cut);
        assertThat(pauses.pauses()).containsExactly(new WritePause("kill", 80), new WritePause("cut", 700));
    }
}
