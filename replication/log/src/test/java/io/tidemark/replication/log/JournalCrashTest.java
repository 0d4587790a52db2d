package io.tidemark.replication.log;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class JournalCrashTest {
    @Test
    void noSafeRecordIsLostAndNoRemovedOneComesBack() {
        Seeds.forEach(200, 20_000, new JournalCrashWorld()::accept);
    }
}
