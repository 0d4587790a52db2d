package io.tidemark.testing.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.LoopImages.VolumeType;
import io.tidemark.testing.faults.injection.FaultKind;
import io.tidemark.testing.faults.machine.ClusterLayout;
import io.tidemark.testing.faults.machine.Equipment;
import io.tidemark.testing.faults.machine.FaultWorkload;
import io.tidemark.testing.faults.machine.NodeSoftware;
import io.tidemark.testing.faults.machine.Platform;
import io.tidemark.testing.faults.machine.Product;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RunOptionsTest {
    private static final ClusterLayout THREE = ClusterLayout.of(3);

    private final RunOptions withoutClocks = new RunOptions(NodeSoftware.BUILT, Platform.CONTAINERS, THREE,
            Duration.ofMinutes(1),
            RunOptions.usualFaults(THREE), List.of(FaultWorkload.TIERED), Set.of(), 7, null, null,
            Map.of(Equipment.CLOCKS, "needs faketime"));

    @Test
    void aCheckOfLivenessDoesNotGetTheLongTimeoutsOfASteadyRun() {
        RunOptions options = new RunOptions(NodeSoftware.BUILT, Platform.NAMESPACES, THREE,
                Duration.ofMinutes(1),
                List.of(), List.of(FaultWorkload.PLAIN), Set.of(ExtraWorkload.SATURATION), 7, null, null,
                Map.of());

        assertThat(options.isSteady()).isFalse();
        assertThat(options.command()).contains(" --faults none", " --load saturating");
    }

    @Test
    void theCommandThatRepeatsARunNamesItsExtraWorkloads() {
        RunOptions options = new RunOptions(NodeSoftware.BUILT, Platform.NAMESPACES, THREE,
                Duration.ofMinutes(1), List.of(FaultKind.CLOCK), List.of(FaultWorkload.PLAIN),
                Set.of(ExtraWorkload.values()), 7, null, null, Map.of());

        assertThat(options.command()).endsWith(" --registry --ordered-queue --load saturating --schedules");
    }

    @Test
    void aMachineWithoutFaketimeLeavesOutTheFaultsOfClocksAndSaysSo() {
        assertThat(withoutClocks.faults()).filteredOn(each -> !withoutClocks.isPossible(each))
                .containsExactly(FaultKind.CLOCK, FaultKind.DRIFT, FaultKind.DISK_STALL,
                        FaultKind.DISK_STALL_ALL, FaultKind.POWER, FaultKind.BLACKOUT,
                        FaultKind.BLACKOUT_ONE_DOWN);
        assertThat(withoutClocks.leftOut()).hasSize(3).startsWith("clock, drift (needs faketime)");
    }

    @Test
    void theCommandThatRepeatsSuchARunDoesNotAskForThem() {
        assertThat(withoutClocks.command())
                .isEqualTo("scripts/faults --minutes 1 --nodes 3 --workload tiered --seed 7 --containers");
    }

    @Test
    void eachPlatformNamesTheFaultsThatItCannotHave() {
        assertThat(leftOutOn(Platform.CONTAINERS)).map(each -> each.substring(0, each.indexOf(" (")))
                .containsExactly("disk-stall, disk-stall-all",
                        "power, blackout, blackout-one-down, power-rack");
        assertThat(leftOutOn(Platform.CLOUD)).isEqualTo(leftOutOn(Platform.NAMESPACES));
        assertThat(leftOutOn(Platform.NAMESPACES)).singleElement().asString().startsWith("store (");
    }

    @Test
    void powerFailuresAreUsualAndRunWithTheDefaultsOfSyncsAndAcks() {
        RunOptions options = usual(NodeSoftware.BUILT, null);

        assertThat(options.faults()).filteredOn(options::isPossible).contains(FaultKind.POWER,
                FaultKind.BLACKOUT, FaultKind.BLACKOUT_ONE_DOWN);
        assertThat(RunSettings.of(options)).doesNotContain("flush", "acks");
    }

    @Test
    void nodesThatDoNotSyncByDefaultKeepTheirPower() {
        for (NodeSoftware each : List.of(new NodeSoftware(Product.KAFKA, null, false),
                new NodeSoftware(Product.TIDEMARK, Path.of("earlier"), false)))
            assertThat(usual(each, null).leftOut()).contains(
                    "power, blackout, blackout-one-down (Kafka and earlier releases do not sync by default)");
    }

    @Test
    void theCommandThatRepeatsARunNamesItsFileSystem() {
        assertThat(usual(NodeSoftware.BUILT, VolumeType.XFS).command())
                .endsWith(" --workload acks-one --seed 7 --namespaces --file-system xfs");
    }

    @Test
    void theSeedMixesTheShardsUnlessTheyAreGiven() {
        assertThat(withShards(6, null).shardsOfNodes()).containsExactly(4, 1, 1);
        assertThat(withShards(1, null).shardsOfNodes()).containsExactly(1, 4, 4);
        assertThat(withShards(1, 8).shardsOfNodes()).containsExactly(8, 8, 8);
        assertThat(withShards(1, 8).command()).endsWith(" --shards 8");
    }

    @Test
    void aRunInRacksLosesRacksAndIsRepeatedWithThem() {
        assertThat(inRacks(Platform.NAMESPACES).command()).isEqualTo("scripts/faults --minutes 1 --racks"
                + " --faults kill-rack,cut-rack,power-rack --workload plain --seed 7 --namespaces");
        assertThat(inRacks(Platform.NAMESPACES).shardsOfNodes()).hasSize(12);
    }

    @Test
    void inContainersARackKeepsItsPower() {
        assertThat(inRacks(Platform.CONTAINERS).leftOut()).singleElement().asString()
                .startsWith("power-rack (");
        assertThat(inRacks(Platform.CONTAINERS).command()).doesNotContain("--faults");
    }

    private static RunOptions usual(NodeSoftware software, @Nullable VolumeType volumeType) {
        return new RunOptions(software, Platform.NAMESPACES, THREE, Duration.ofMinutes(1),
                RunOptions.usualFaults(THREE), List.of(FaultWorkload.ACKS_ONE), Set.of(), 7, null, volumeType,
                Map.of());
    }

    private static RunOptions inRacks(Platform platform) {
        return new RunOptions(NodeSoftware.BUILT, platform, ClusterLayout.RACKS, Duration.ofMinutes(1),
                RunOptions.usualFaults(ClusterLayout.RACKS), List.of(FaultWorkload.PLAIN), Set.of(), 7,
                null, null, Map.of());
    }

    private static RunOptions withShards(long seed, @Nullable Integer shards) {
        return new RunOptions(NodeSoftware.BUILT, Platform.CONTAINERS, THREE, Duration.ofMinutes(1),
                List.of(),
                List.of(), Set.of(), seed, shards, null, Map.of());
    }

    private static List<String> leftOutOn(Platform platform) {
        return new RunOptions(NodeSoftware.BUILT, platform, THREE, Duration.ofMinutes(1),
                List.of(FaultKind.values()),
                List.of(FaultWorkload.values()), Set.of(), 7, null, null, Map.of()).leftOut();
    }
}
