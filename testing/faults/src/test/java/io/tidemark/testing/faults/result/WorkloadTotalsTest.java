package io.tidemark.testing.faults.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.Operation;
import io.tidemark.cli.verify.history.OperationId;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.history.OperationStep.Polled;
import io.tidemark.cli.verify.history.OperationStep.ReadRecordValue;
import io.tidemark.cli.verify.history.OperationStep.Sent;
import io.tidemark.testing.faults.machine.FaultTopics;
import io.tidemark.testing.faults.machine.FaultWorkload;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class WorkloadTotalsTest {
    private final WorkloadTotals totals = new WorkloadTotals();

    private void add(String client, OperationKind kind, OperationResult result, OperationStep step) {
        totals.ended(
                new Operation(new OperationId("file", 1), new HistoryClient(client, 1, true, -1, false, ""),
                        kind, "", 0, 0, result, "", List.of(step)));
    }

    private static Polled polled(String topic, long... offsets) {
        return new Polled(topic, 0,
                LongStream.of(offsets).mapToObj(each -> new ReadRecordValue(each, each)).toList());
    }

    @Test
    void aWorkloadCountsTheConfirmedAndReceivedRecordsOfAllItsClients() {
        add("plain-1-10000", OperationKind.SEND, OperationResult.OK, new Sent("a", 0, 1, 0));
        add("plain-1-10001", OperationKind.SEND, OperationResult.OK, new Sent("a", 0, 2, 1));
        add("plain-1-10001", OperationKind.SEND, OperationResult.UNKNOWN, new Sent("a", 0, 3, 2));
        add("share-2-20000", OperationKind.ACQUIRE, OperationResult.OK, polled("a", 0, 1, 2));
        add("share-2-20000", OperationKind.ACCEPT, OperationResult.OK, polled("a", 0, 1));

        assertThat(totals.figures()).containsExactly(entry("Workload plain", "2 records confirmed, 0 read"),
                entry("Workload share", "0 records confirmed, 3 read"));
    }

    @Test
    void theNameOfAWorkloadMayHaveADash() {
        add("acks-one-1-10000", OperationKind.SEND, OperationResult.OK, new Sent("a", 0, 1, 0));

        assertThat(totals.figures()).containsOnlyKeys("Workload acks-one");
    }

    @Test
    void theGapsInTheFinalReadOfTheCompactedTopicAreWhatCompactionHasRemoved() {
        add("final-30000", OperationKind.FINAL_READ, OperationResult.OK,
                polled(FaultTopics.COMPACTED, 3, 9));
        add("final-30000", OperationKind.FINAL_READ, OperationResult.OK, polled(FaultWorkload.TOPIC, 5));

        assertThat(totals.figures()).containsExactly(entry("Read after the faults", "3 records"),
                entry("Removed by compaction", "8 of 10 records"));
    }
}
