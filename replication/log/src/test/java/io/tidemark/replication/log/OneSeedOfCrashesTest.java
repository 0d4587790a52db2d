package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The quick tests' sample of {@link LogCrashCampaignTest}. */
@ExtendWith(WarningsExpected.class)
class OneSeedOfCrashesTest {
    @Test
    void crashedLogsHaveAllGuaranteedRecordsAndNoOthers() throws Exception {
        LogCrashWorld world = new LogCrashWorld(0);
        world.run(LogCrashCampaignTest.INCARNATIONS, LogCrashCampaignTest.STEPS);
        assertThat(world.crashes()).isPositive();
    }
}
