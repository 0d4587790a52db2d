package io.tidemark.testing.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.faults.injection.FaultKind;
import io.tidemark.testing.faults.machine.Equipment;
import io.tidemark.testing.faults.machine.Product;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunOptionsTest {
    private final RunOptions withoutClocks = new RunOptions(Product.TIDEMARK, false, 3, Duration.ofMinutes(1),
            RunOptions.usualFaults(), List.of("plain"), 7, Map.of(Equipment.CLOCKS, "needs faketime"));

    @Test
    void aMachineWithoutFaketimeLeavesOutTheFaultsOfClocksAndSaysSo() {
        assertThat(withoutClocks.faults()).filteredOn(each -> !withoutClocks.isPossible(each))
                .containsExactly(FaultKind.CLOCK, FaultKind.DRIFT);
        assertThat(withoutClocks.leftOut()).containsExactly("clock, drift (needs faketime)");
    }

    @Test
    void theCommandThatRepeatsSuchARunDoesNotAskForThem() {
        assertThat(withoutClocks.command())
                .isEqualTo("scripts/faults --minutes 1 --nodes 3 --workload plain --seed 7");
    }
}
