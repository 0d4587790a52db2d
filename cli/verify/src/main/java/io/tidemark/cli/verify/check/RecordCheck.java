package io.tidemark.cli.verify.check;

/** A check of the records of a whole history, which adds the anomalies that it finds to the evidence. */
abstract class RecordCheck {
    /** What the checks of one history share. */
    record Input(RunHistory history, RecordOrder order, Outcomes outcomes, Evidence evidence) {}

    final RunHistory history;
    final OperationTable operations;
    final RecordTable records;
    final RecordOrder order;
    final Outcomes outcomes;
    final Evidence evidence;

    RecordCheck(Input input) {
        history = input.history;
        operations = history.operations();
        records = history.records();
        order = input.order;
        outcomes = input.outcomes;
        evidence = input.evidence;
    }
}
