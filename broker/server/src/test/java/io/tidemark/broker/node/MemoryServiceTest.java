package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.access.OperationClient;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.status.BudgetUse;
import io.tidemark.common.status.ResourcesPart;
import io.tidemark.sim.LoggedLines;
import io.tidemark.sim.SimulatedScheduler;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class MemoryServiceTest {
    private static final long KINDS = StateKind.values().length;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final MemoryBudgets budgets = new MemoryBudgets(_ -> 1_000);
    private final MemoryBudget offsets = budgets.of(StateKind.OFFSETS);
    private final MemoryService service = new MemoryService(budgets, KINDS * 1_375, scheduler.shard("first"),
            scheduler.clock());

    @RegisterExtension
    private final LoggedLines log = new LoggedLines(MemoryService.class);

    private void runFor(long ms) {
        scheduler.runForMs(ms, 1_000);
    }

    private List<String> refusing() {
        ResourcesPart.Builder response = ResourcesPart.newBuilder();
        OperationClient.askAboutCluster(service, each -> response.mergeFrom(each.get(ResourcesPart.class)));
        return response.getBudgetsList().stream().filter(BudgetUse::getRefusing).map(BudgetUse::getKey)
                .toList();
    }

    @Test
    void logsOneWarningNearTheLimitAndOneErrorAtIt() {
        service.begin();
        offsets.add(900);
        runFor(5 * MemoryService.CHECK_MS);
        for (int i = 0; i < 5; i++) {
            assertThat(offsets.admits(200)).isFalse();
            runFor(MemoryService.CHECK_MS);
        }

        assertThat(log.messages()).satisfiesExactly(
                line -> assertThat(line)
                        .contains("committed offsets is nearly exhausted (900 of 1,000 bytes"),
                line -> assertThat(line).contains("Refusing new committed offsets",
                        "memory.budget.offsets.bytes"));
    }

    @Test
    void storedStateBeyondTheLimitIsNotCalledNearlyExhausted() {
        offsets.add(5_000);
        service.begin();
        runFor(MemoryService.CHECK_MS);

        assertThat(log.messages()).singleElement().asString().contains("committed offsets is exceeded");
    }

    @Test
    void warnsOfBudgetsThatTheHeapCannotHold() {
        new MemoryService(budgets, KINDS * 1_250, scheduler.shard("other"), scheduler.clock()).begin();

        assertThat(log.messages()).singleElement().asString().contains("add up to 80 % of the heap");
    }

    @Test
    void aBudgetCountsAsRefusingForAMinute() {
        service.begin();
        assertThat(refusing()).isEmpty();

        assertThat(offsets.admits(2_000)).isFalse();
        assertThat(refusing()).containsExactly("memory.budget.offsets.bytes");
        runFor(MemoryService.REFUSING_MS - MemoryService.CHECK_MS);
        assertThat(refusing()).hasSize(1);
        runFor(3 * MemoryService.CHECK_MS);
        assertThat(refusing()).isEmpty();
    }
}
