package io.tidemark.testing.faults.result;

import io.tidemark.cli.verify.check.Anomaly;
import io.tidemark.cli.verify.check.CheckResult;
import io.tidemark.cli.verify.check.CheckResult.Finding;
import io.tidemark.cli.verify.check.Rule;
import java.util.Set;

/**
 * The checker knows only the clients' settings, so it allows the loss of a record that was written with acks=1. A
 * cluster with {@code min.acks=all} promises more. No workload writes with acks=0.
 */
public final class AcksOneLosses {
    /** The rules whose anomalies are allowed only because of the acks. */
    private static final Set<Rule> LOSSES = Set.of(Rule.LOST_WRITE, Rule.UNSEEN, Rule.INCONSISTENT_OFFSETS);

    private AcksOneLosses() {}

    /** Returns a result in which each loss is a broken promise. */
    public static CheckResult asFaults(CheckResult result) {
        return new CheckResult(result.operations(), result.confirmed(), result.read(),
                result.findings().stream().map(each -> LOSSES.contains(each.rule()) ? asFault(each) : each)
                        .toList(),
                result.withoutFinalRead(), result.delays());
    }

    private static Finding asFault(Finding loss) {
        return new Finding(loss.rule(), loss.faults() + loss.allowed(), 0, loss.examples().stream()
                .map(each -> new Anomaly(each.rule(), true, each.place(), each.sentence(), each.proof()))
                .toList());
    }
}
