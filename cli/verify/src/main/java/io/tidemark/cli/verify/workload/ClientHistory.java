package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.HistoryWriter;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Writes the operations of one client. Thread-safe. */
final class ClientHistory {
    private final HistoryWriter writer;
    private final HistoryClient client;
    private final Tally tally;

    /** Adds the client to the history. */
    ClientHistory(HistoryWriter writer, HistoryClient client, Tally tally) {
        this.writer = writer;
        this.client = client;
        this.tally = tally;
        writer.client(client);
        tally.add(client);
    }

    /** Adds an operation that begins now, with what is known of its steps. */
    OpenOperation begin(OperationKind kind, String detail, List<? extends OperationStep> steps) {
        return new OpenOperation(kind, writer.begin(client.number(), kind, detail, List.copyOf(steps)));
    }

    /** Adds an operation that is over when it becomes known, such as a loss of partitions. */
    void event(OperationKind kind, List<? extends OperationStep> steps) {
        begin(kind, "", steps).ok(steps);
    }

    /** An operation that has begun. The first call that ends it counts, and the others change nothing. */
    final class OpenOperation {
        private final OperationKind kind;
        private final long number;
        private final AtomicBoolean hasEnded = new AtomicBoolean();

        private OpenOperation(OperationKind kind, long number) {
            this.kind = kind;
            this.number = number;
        }

        void ok(List<? extends OperationStep> steps) {
            var _ = end(OperationResult.OK, "", steps);
        }

        void failed(OperationResult result, Exception cause, List<? extends OperationStep> steps) {
            var _ = end(result, ClientFailures.text(cause), steps);
        }

        /** Ends the operation; returns whether this was the first call to do so. */
        boolean end(OperationResult result, String error, List<? extends OperationStep> steps) {
            if (hasEnded.getAndSet(true))
                return false;
            writer.end(number, result, error, List.copyOf(steps));
            tally.add(kind, result, steps);
            return true;
        }
    }
}
