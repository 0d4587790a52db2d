package io.tidemark.testing.faults.result;

import io.tidemark.cli.verify.history.HistoryVisitor;
import io.tidemark.cli.verify.history.Operation;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.testing.faults.machine.FaultTopics;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Counts the records of each workload, which shows how much the checker had to work with. */
public final class WorkloadTotals implements HistoryVisitor {
    private static final Pattern NUMBERS = Pattern.compile("-\\d.*");

    private static final class Totals {
        private long confirmed;
        private long read;
    }

    private final Map<String, Totals> workloads = new TreeMap<>();
    private long finalRecords;
    private long compactedOffsets;
    private long compactedRecords;

    @Override
    public void ended(Operation operation) {
        if (operation.result() != OperationResult.OK)
            return;
        switch (operation.kind()) {
            case SEND, TRANSACTION, POLL, ACQUIRE -> count(operation);
            case FINAL_READ -> operation.steps().forEach(this::countFinal);
            default -> {
                // The others neither write nor receive records.
            }
        }
    }

    /** The name of a client is that of its workload, followed by numbers. */
    private void count(Operation operation) {
        String client = operation.client().name();
        Totals totals = workloads.computeIfAbsent(NUMBERS.matcher(client).replaceFirst(""),
                _ -> new Totals());
        for (OperationStep step : operation.steps()) {
            if (step instanceof OperationStep.Sent)
                totals.confirmed++;
            else if (step instanceof OperationStep.Polled polled)
                totals.read += polled.records().size();
        }
    }

    private void countFinal(OperationStep step) {
        if (!(step instanceof OperationStep.Polled polled))
            return;
        finalRecords += polled.records().size();
        if (polled.topic().equals(FaultTopics.COMPACTED) && !polled.records().isEmpty()) {
            compactedOffsets += polled.records().getLast().offset() + 1;
            compactedRecords += polled.records().size();
        }
    }

    /** Returns a heading and the figures for each workload, for the final read, and for a compacted topic. */
    public Map<String, String> figures() {
        Map<String, String> figures = new LinkedHashMap<>();
        workloads.forEach((name, totals) -> figures.put("Workload " + name,
                String.format(Locale.ROOT, "%,d records confirmed, %,d read", totals.confirmed,
                        totals.read)));
        if (finalRecords > 0)
            figures.put("Read after the faults", String.format(Locale.ROOT, "%,d records", finalRecords));
        if (compactedOffsets > 0)
            figures.put("Removed by compaction", String.format(Locale.ROOT, "%,d of %,d records",
                    compactedOffsets - compactedRecords, compactedOffsets));
        return figures;
    }
}
