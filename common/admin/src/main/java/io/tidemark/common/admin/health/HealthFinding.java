package io.tidemark.common.admin.health;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something that is wrong, or worth knowing, with its cause and remedy in whole sentences. Names in the sentences come
 * from the cluster and are not sanitized.
 *
 * @param code a fixed name for programs, such as {@code brokerDown}
 * @param sinceMs how long it has been so, in milliseconds; null if unknown
 * @param problem what is wrong
 * @param cause why; may be empty
 * @param remedy what to do; may be empty
 * @param brokers the ids of the brokers that it is about; empty if it is not about brokers
 * @param partitions the affected partitions
 */
public record HealthFinding(String code, Severity severity, Subject subject, @Nullable Long sinceMs,
        String problem, String cause, String remedy, List<Integer> brokers, PartitionNames partitions) {
    public HealthFinding {
        brokers = List.copyOf(brokers);
    }

    HealthFinding(String code, Severity severity, Subject subject, @Nullable Long sinceMs, String problem,
            String cause, String remedy) {
        this(code, severity, subject, sinceMs, problem, cause, remedy, List.of(), PartitionNames.NONE);
    }

    /** Creates a finding about one broker, for a state whose duration is unknown. */
    static HealthFinding ofBroker(String code, Severity severity, int broker, String problem, String cause,
            String remedy) {
        return new HealthFinding(code, severity, Subject.broker(broker), null, problem, cause, remedy)
                .about(List.of(broker));
    }

    HealthFinding about(List<Integer> ids) {
        return new HealthFinding(code, severity, subject, sinceMs, problem, cause, remedy, ids, partitions);
    }

    HealthFinding affecting(PartitionNames names) {
        return new HealthFinding(code, severity, subject, sinceMs, problem, cause, remedy, brokers, names);
    }

    /** The sentences as one text. */
    public String text() {
        return Stream.of(problem, cause, remedy).filter(each -> !each.isEmpty())
                .collect(Collectors.joining(" "));
    }

    /** Whether none of the findings is more than a notice. */
    public static boolean isWell(List<HealthFinding> findings) {
        return findings.stream().allMatch(each -> each.severity().isWell());
    }
}
