package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.LongAdder;

/** Counts what the clients of a process have done so far. Thread-safe. */
public final class Tally {
    private final LongAdder clients = new LongAdder();
    private final Set<String> groups = new ConcurrentSkipListSet<>();
    private final LongAdder sent = new LongAdder();
    private final LongAdder read = new LongAdder();
    private final LongAdder committed = new LongAdder();
    private final LongAdder aborted = new LongAdder();
    private final LongAdder unknown = new LongAdder();

    void add(HistoryClient client) {
        clients.increment();
        if (!client.group().isEmpty())
            groups.add(client.group());
    }

    void add(OperationKind kind, OperationResult result, List<? extends OperationStep> steps) {
        boolean isConfirmed = result == OperationResult.OK;
        boolean isTransaction = kind == OperationKind.TRANSACTION;
        if (isTransaction && isConfirmed)
            committed.increment();
        else if (isTransaction && result == OperationResult.FAILED)
            aborted.increment();
        else if (result == OperationResult.UNKNOWN && (isTransaction || kind == OperationKind.SEND))
            unknown.increment();
        for (OperationStep step : steps) {
            if (step instanceof OperationStep.Sent && isConfirmed)
                sent.increment();
            else if (step instanceof OperationStep.Polled polled)
                read.add(polled.records().size());
        }
    }

    /** The clients that have begun, each with Kafka clients of its own. */
    public long clients() {
        return clients.sum();
    }

    /** The groups that have had members. */
    public Set<String> groups() {
        return new TreeSet<>(groups);
    }

    /** The records that were sent and confirmed, those of committed transactions included. */
    public long sent() {
        return sent.sum();
    }

    /** The records that were read, each as often as it was read. */
    public long read() {
        return read.sum();
    }

    public long committedTransactions() {
        return committed.sum();
    }

    public long abortedTransactions() {
        return aborted.sum();
    }

    /** The sends and transactions whose result is unknown. */
    public long unknown() {
        return unknown.sum();
    }
}
