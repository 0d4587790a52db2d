package io.tidemark.replication.log.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.WarningsExpected;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.SeededRandomness;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A process that is killed under load loses no acknowledged record. */
@Tag(Campaign.PROCESSES)
@ExtendWith(WarningsExpected.class)
class LogKillTest {
    @TempDir
    Path directory;

    @Test
    void whatWasAcknowledgedSurvivesKill9() throws Exception {
        int rounds = Campaign.isRunning() ? 30 : 2;
        SeededRandomness random = new SeededRandomness(Long.getLong("seed", 1));
        RealCrashes crashes = new RealCrashes(directory.resolve("data"));
        for (int round = 0; round < rounds; round++) {
            crashes.load(random.nextLong(), 200 + random.nextInt(rounds > 2 ? 6000 : 2000),
                    writer -> writer.toHandle().destroyForcibly());
            crashes.check();
        }
        assertThat(crashes.acknowledged()).isPositive();
        System.err.println("log-kill: " + rounds + " rounds, " + crashes.acknowledged()
                + " records acknowledged, none missing");
    }
}
