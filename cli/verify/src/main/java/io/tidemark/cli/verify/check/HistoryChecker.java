package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.HistoryReader;
import io.tidemark.cli.verify.history.HistoryVisitor;
import io.tidemark.cli.verify.history.Operation;
import io.tidemark.common.admin.CommandException;
import java.nio.file.Path;
import java.util.List;

/** Checks the history of a run. */
public final class HistoryChecker {
    private HistoryChecker() {}

    /**
     * Checks the history in a directory. Needs 2 GiB of heap for 10 million operations.
     *
     * @throws CommandException if there is no history, or a damaged one
     */
    public static CheckResult check(Path directory) throws CommandException {
        AnomalyLog log = new AnomalyLog();
        HistoryCollector collector = new HistoryCollector();
        TopicChecks topics = new TopicChecks(log);
        ShareChecks shares = new ShareChecks(collector.history(), log);
        HistoryReader.read(directory, new Visitors(List.of(collector, shares, new GroupChecks(log), topics)));
        topics.check();
        return check(collector.history(), shares, log);
    }

    /** Passes a history on to several visitors. */
    private record Visitors(List<HistoryVisitor> all) implements HistoryVisitor {
        @Override
        public void begun(Operation operation) throws CommandException {
            for (HistoryVisitor each : all)
                each.begun(operation);
        }

        @Override
        public void ended(Operation operation) throws CommandException {
            for (HistoryVisitor each : all)
                each.ended(operation);
        }
    }

    private static CheckResult check(RunHistory history, ShareChecks shares, AnomalyLog log) {
        Evidence evidence = new Evidence(history, log);
        Outcomes outcomes = new Outcomes(history);
        SupersededRecords.mark(history, outcomes);
        RecordCheck.Input input = new RecordCheck.Input(history, new RecordOrder(history), outcomes,
                evidence);
        new RecordPlaces(input).check();
        new ForbiddenReads(input).check();
        LostRecords lost = new LostRecords(input);
        lost.check();
        new PollOrder(input).check();
        new SendOrder(input).check();
        new ConsumeCounts(input).check();
        shares.checkDeliveries(outcomes);
        new TransactionCycles(input).check();
        return new CheckResult(history.operations().size(), confirmed(history, outcomes),
                history.reads().size(),
                log.findings(), lost.withoutFinalRead(), ReadDelays.longest(history, outcomes));
    }

    private static long confirmed(RunHistory history, Outcomes outcomes) {
        long confirmed = 0;
        for (int record = 0; record < history.records().size(); record++) {
            if (outcomes.isConfirmed(record) && !history.records().is(record, RecordTable.COPY))
                confirmed++;
        }
        return confirmed;
    }
}
