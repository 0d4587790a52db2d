package io.tidemark.broker.sim;

import io.tidemark.broker.sim.failover.FailoverScenario;
import io.tidemark.broker.sim.failover.StallScenarios;
import io.tidemark.broker.sim.load.ContractScenarios;
import io.tidemark.broker.sim.load.OverloadScenario;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulations of failover, overload and acks are too long for the quick tests, which run this sample of them. */
@ExtendWith(QuietLogging.class)
class OneSeedOfEachTest {
    @ParameterizedTest
    @ValueSource(classes = {FailoverScenario.RandomFailures.class, FailoverScenario.Paused.class,
        StallScenarios.StalledDisk.class, OverloadScenario.Saturation.class,
        ContractScenarios.MixedClients.class,
        ContractScenarios.LeaderCrash.class})
    void theScenarioKeepsItsPromises(Class<? extends LongConsumer> scenario) throws Exception {
        Seeds.forEach(1, scenario.getConstructor().newInstance()::accept);
    }
}
