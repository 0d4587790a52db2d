package io.tidemark.replication.log;

import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(QuietLogging.class)
class JournalCrashTest {
    @Test
    void noSafeRecordIsLostAndNoRemovedOneComesBack() {
        Seeds.forEach("log-crash", 200, 20_000, new JournalCrashWorld()::accept);
    }
}
