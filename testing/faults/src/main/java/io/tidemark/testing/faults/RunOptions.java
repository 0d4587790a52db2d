package io.tidemark.testing.faults;

import io.tidemark.testing.cluster.LoopImages.VolumeType;
import io.tidemark.testing.faults.injection.FaultKind;
import io.tidemark.testing.faults.machine.ClusterLayout;
import io.tidemark.testing.faults.machine.Equipment;
import io.tidemark.testing.faults.machine.FaultWorkload;
import io.tidemark.testing.faults.machine.NodeSoftware;
import io.tidemark.testing.faults.machine.Platform;
import io.tidemark.testing.faults.machine.Product;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What is run.
 *
 * @param duration for how long faults are injected
 * @param faults the kinds that are planned; those that are not {@link #isPossible} are left out of the rounds
 * @param workloads the workloads, each of which gets a process
 * @param shards the shards of each node; null to let the seed choose
 * @param volumeType the file system of the nodes' volumes, if one was asked for
 * @param missing what the machines lack, each with the reason; known once they exist
 */
record RunOptions(NodeSoftware software, Platform platform, ClusterLayout layout, Duration duration,
        List<FaultKind> faults,
        List<FaultWorkload> workloads, Set<ExtraWorkload> extras, long seed,
        @Nullable Integer shards, @Nullable VolumeType volumeType,
        Map<Equipment, String> missing) {
    private static final int SEVERAL_SHARDS = 4;

    RunOptions {
        faults = List.copyOf(faults);
        workloads = List.copyOf(workloads);
        extras = Set.copyOf(extras);
        missing = Map.copyOf(missing);
    }

    int nodes() {
        return layout.nodes();
    }

    Product product() {
        return software.product();
    }

    boolean has(ExtraWorkload extra) {
        return extras.contains(extra);
    }

    /** Whether the run has the features of the package {@code combined}. */
    boolean isCombined() {
        return workloads.contains(FaultWorkload.COMBINED);
    }

    boolean hasObjectStore() {
        return isCombined() || workloads.contains(FaultWorkload.TIERED);
    }

    RunOptions withMissing(Map<Equipment, String> lacking) {
        return new RunOptions(software, platform, layout, duration, faults, workloads, extras, seed, shards,
                volumeType, lacking);
    }

    /** The shards of each node. By default each has 1 or 4, by one bit of the seed; no random number is drawn. */
    List<Integer> shardsOfNodes() {
        return IntStream.range(0, nodes())
                .mapToObj(node -> Objects.requireNonNullElse(shards,
                        (seed >> node & 1) == 0 ? SEVERAL_SHARDS : 1))
                .toList();
    }

    List<String> workloadNames() {
        return workloads.stream().map(FaultWorkload::option).toList();
    }

    /** What the possible faults need. */
    Set<Equipment> equipment() {
        return faults.stream().filter(this::isPossible).flatMap(each -> each.equipment().stream())
                .collect(Collectors.toSet());
    }

    /** Whether the nodes of the run can be subjected to a kind of fault. */
    boolean isPossible(FaultKind kind) {
        return whyNot(kind).isEmpty();
    }

    private Optional<String> whyNot(FaultKind kind) {
        if (product() == Product.KAFKA && !kind.isForKafka())
            return Optional.of("Kafka's nodes cannot have them");
        if (kind.cutsPower() && !software.hasDurableDefaults())
            return Optional.of("Kafka and earlier releases do not sync by default");
        if (kind == FaultKind.STORE && !hasObjectStore())
            return Optional.of("The run lacks the workload tiered");
        return kind.equipment().stream()
                .flatMap(each -> platform.lacks(each).or(() -> Optional.ofNullable(missing.get(each)))
                        .stream())
                .findFirst();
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
    static List<FaultKind> usualFaults(ClusterLayout layout) {
        return Arrays.stream(FaultKind.values())
                .filter(layout.hasRacks() ? FaultKind::losesRack : FaultKind::isUsual).toList();
    }

    /** The command that runs the same again. It does not name faults that this machine lacks, which would be an error. */
    String command() {
        List<String> named = workloads.stream().filter(FaultWorkload.usual()::contains)
                .map(FaultWorkload::option).toList();
        return "scripts/faults --minutes " + minutes()
                + (layout.hasRacks() ? " --racks" : " --nodes " + nodes()) + faultsOption()
                + " --workload " + String.join(",", named) + " --seed " + seed + " "
                + platform.option()
                + (volumeType == null ? "" : " --file-system " + volumeType.name().toLowerCase(Locale.ROOT))
                + (isCombined() ? " --combined" : "")
                + extras.stream().sorted().map(each -> " " + each.option()).collect(Collectors.joining())
                + (shards == null ? "" : " --shards " + shards)
                + (product() == Product.KAFKA ? " --against kafka" : "")
                + (software.upgradeFrom() == null ? "" : " --upgrade-from " + software.upgradeFrom())
                + (software.hasInsertedBug() ? " --insert-bug" : "");
    }

    /** A run without a duration has no faults either, but gets them from a test. */
    boolean isSteady() {
        return faults.isEmpty() && !duration.isZero() && !has(ExtraWorkload.SATURATION);
    }

    /** Whether the whole run is a check of liveness under a saturating load. */
    boolean isLivenessOnly() {
        return has(ExtraWorkload.SATURATION) && faults.isEmpty();
    }

    private String faultsOption() {
        if (isLivenessOnly())
            return " --faults none";
        if (faults.isEmpty())
            return isSteady() ? " --steady" : "";
        boolean isUsual = faults.stream().filter(each -> each != FaultKind.UPGRADE).toList()
                .equals(usualFaults(layout));
        return isUsual && !leftOut().isEmpty() ? ""
                : " --faults " + String.join(",", faults.stream().map(FaultKind::option).toList());
    }

    private String minutes() {
        double minutes = duration.toMillis() / 60_000.0;
        return minutes == Math.rint(minutes) ? String.valueOf((long) minutes) : String.valueOf(minutes);
    }
}
