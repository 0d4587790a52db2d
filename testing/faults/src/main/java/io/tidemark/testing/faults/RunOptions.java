package io.tidemark.testing.faults;

import io.tidemark.cli.verify.workload.ClientWorkload;
import io.tidemark.testing.faults.injection.FaultKind;
import io.tidemark.testing.faults.machine.Equipment;
import io.tidemark.testing.faults.machine.Product;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is run.
 *
 * @param inContainers whether the nodes run in containers, and not in network namespaces of this machine
 * @param duration for how long faults are injected
 * @param faults the kinds that are planned; those that are not {@link #isPossible} are left out of the rounds
 * @param workloads the names of the workloads, each of which gets a process
 * @param missing what this machine lacks, each with a sentence
 */
record RunOptions(Product product, boolean inContainers, int nodes, Duration duration, List<FaultKind> faults,
        List<String> workloads, long seed, Map<Equipment, String> missing) {
    /** All workloads of the product's clients. */
    static final List<String> ALL_WORKLOADS = Arrays.stream(ClientWorkload.values())
            .map(each -> each.name().toLowerCase(Locale.ROOT)).toList();

    RunOptions {
        faults = List.copyOf(faults);
        workloads = List.copyOf(workloads);
        missing = Map.copyOf(missing);
    }

    /** Whether the nodes of the run can be subjected to a kind of fault. */
    boolean isPossible(FaultKind kind) {
        return whyNot(kind).isEmpty();
    }

    private Optional<String> whyNot(FaultKind kind) {
        if (product == Product.KAFKA && !kind.isForKafka())
            return Optional.of("Kafka's nodes cannot have them");
        if (inContainers && !kind.equipment().stream().allMatch(Equipment::isOfNetwork))
            return Optional.of("Nodes in containers cannot have them");
        return kind.equipment().stream().flatMap(each -> Stream.ofNullable(missing.get(each))).findFirst();
    }

    /** The kinds that are planned and not injected: one line for each reason, with their names. */
    List<String> leftOut() {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        for (FaultKind kind : faults)
            whyNot(kind).ifPresent(
                    why -> byReason.computeIfAbsent(why, _ -> new ArrayList<>()).add(kind.option()));
        return byReason.entrySet().stream()
                .map(each -> String.join(", ", each.getValue()) + " (" + each.getKey() + ")")
                .toList();
    }

    /** The kinds of a run that names none. */
    static List<FaultKind> usualFaults() {
        return Arrays.stream(FaultKind.values()).filter(FaultKind::isUsual).toList();
    }

    /** The command that runs the same again. It does not name faults that this machine lacks, which would be an error. */
    String command() {
        return "scripts/faults --minutes " + minutes() + " --nodes " + nodes
                + (!missing.isEmpty() && faults.equals(usualFaults()) ? ""
                        : " --faults " + String.join(",", faults.stream().map(FaultKind::option).toList()))
                + " --workload "
                + String.join(",", workloads) + " --seed " + seed
                + (product == Product.KAFKA ? " --against kafka" : "")
                + (inContainers ? " --containers" : "");
    }

    private String minutes() {
        double minutes = duration.toMillis() / 60_000.0;
        return minutes == Math.rint(minutes) ? String.valueOf((long) minutes) : String.valueOf(minutes);
    }
}
