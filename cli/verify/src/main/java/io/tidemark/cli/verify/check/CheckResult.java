package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.OperationId;
import java.util.List;

/**
 * What a check has found.
 *
 * @param operations the number of operations
 * @param confirmed the number of records that the server has confirmed, those of committed transactions included
 * @param read the number of records that were read, each time counted
 * @param findings the rules that have found something
 * @param withoutFinalRead the partitions whose end nobody has read after the faults, so that {@link Rule#UNSEEN} was
 *     not checked there
 * @param delays how long records waited for their first reader, by partition
 */
public record CheckResult(long operations, long confirmed, long read, List<Finding> findings,
        List<String> withoutFinalRead, List<ReadDelay> delays) {
    public CheckResult {
        findings = List.copyOf(findings);
        withoutFinalRead = List.copyOf(withoutFinalRead);
        delays = List.copyOf(delays);
    }

    /**
     * The anomalies of one rule.
     *
     * @param faults how often the server has broken a promise
     * @param allowed how often something happened that the clients' settings allow
     * @param examples the first ones, faults before others
     */
    public record Finding(Rule rule, long faults, long allowed, List<Anomaly> examples) {
        public Finding {
            examples = List.copyOf(examples);
        }
    }

    /**
     * The longest time from the confirmation of a record until somebody had read it. Final reads do not count.
     *
     * @param sent the operation that has sent the record
     * @param read the first one that has read it
     */
    public record ReadDelay(String partition, long nanos, OperationId sent, OperationId read) {}

    /** Returns how often the server has broken a promise. */
    public long faults() {
        return findings.stream().mapToLong(Finding::faults).sum();
    }
}
