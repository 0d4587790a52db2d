package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.check.RunHistory.FinalRead;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Finds records that must be in the log and are not: confirmed ones, and the rest of a transaction of which a part was
 * read.
 */
final class LostRecords extends RecordCheck {
    private final PassedRecords passed;

    LostRecords(Input input) {
        super(input);
        this.passed = new PassedRecords(history, order);
    }

    void check() {
        for (int record = 0; record < records.size(); record++) {
            if (records.is(record, RecordTable.COPY | RecordTable.READ_ELSEWHERE | RecordTable.SUPERSEDED))
                continue;
            int rank = order.rank(record);
            if (rank != RecordOrder.NONE && isMissing(record, rank, false))
                checkPassed(record, rank, false);
            else if (rank != RecordOrder.NONE && isMissing(record, rank, true))
                checkPassed(record, rank, true);
            else
                checkFinalRead(record);
        }
    }

    /** @param isReadCommitted whether only readers of committed records count */
    private boolean isMissing(int record, int rank, boolean isReadCommitted) {
        return passed.isPassed(rank, isReadCommitted) && !outcomes.isRead(record, isReadCommitted);
    }

    /** Returns the partitions with records whose end nobody has read after the faults. */
    List<String> withoutFinalRead() {
        BitSet used = new BitSet();
        for (int record = 0; record < records.size(); record++)
            used.set(records.partition(record));
        List<String> without = new ArrayList<>();
        used.stream().filter(each -> !history.finalReads().containsKey(each) && !history.isDeleted(each))
                .mapToObj(history.partitions()::name).sorted().forEach(without::add);
        return without;
    }

    private void checkPassed(int record, int rank, boolean isReadCommitted) {
        Rule rule = outcomes.isConfirmed(record) ? Rule.LOST_WRITE : Rule.TORN_TRANSACTION;
        if (rule == Rule.TORN_TRANSACTION && proof(record) == RecordTable.NONE)
            return;
        boolean isFault = outcomes.isDurable(record);
        int reader = evidence.log().keepsNext(rule, isFault) ? passed.findPassing(rank, isReadCommitted)
                : RecordTable.NONE;
        report(rule, isFault, record, "but readers went past its place and have not seen it", reader);
    }

    /** Checks a record that may stand behind all that the final read of its partition has found. */
    private void checkFinalRead(int record) {
        FinalRead last = history.finalReads().get(records.partition(record));
        if (last == null || (records.offset(record) >= 0 && records.offset(record) < last.end()))
            return;
        String missing = "but the final read of the partition ended without it";
        int reader = records.firstReader(record);
        if (reader != RecordTable.NONE) {
            if (isBefore(reader, last) && outcomes.isCommitted(record))
                report(Rule.UNSEEN, true, record, missing, last.operation());
        } else if (outcomes.isConfirmed(record)) {
            if (isBefore(records.sender(record), last))
                report(Rule.UNSEEN, outcomes.isDurable(record), record, missing, last.operation());
        } else if (proof(record) != RecordTable.NONE && isBefore(proof(record), last)) {
            report(Rule.TORN_TRANSACTION, true, record, missing, last.operation());
        }
    }

    private boolean isBefore(int operation, FinalRead last) {
        return operations.endedAt(operation) <= operations.begunAt(last.operation());
    }

    private int proof(int record) {
        int sender = records.sender(record);
        return sender == RecordTable.NONE ? RecordTable.NONE : outcomes.proof(sender);
    }

    private void report(Rule rule, boolean isFault, int record, String missing, int reader) {
        int proof = proof(record);
        String certainty = records.firstReader(record) != RecordTable.NONE ? " was read before, "
                : rule == Rule.TORN_TRANSACTION ? " belongs to a transaction of which another part was read, "
                        : " was confirmed, ";
        evidence.add(rule, isFault, records.partition(record),
                () -> "The log has lost a record: " + evidence.describe(record) + certainty + missing + ".",
                records.sender(record), records.firstReader(record), proof, reader);
    }
}
