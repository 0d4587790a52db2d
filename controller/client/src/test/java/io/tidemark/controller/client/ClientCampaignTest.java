package io.tidemark.controller.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.Seeds;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link ClientRun} with many seeds. */
@Tag(Campaign.SIMULATIONS)
class ClientCampaignTest {
    @Test
    void imagesAreTheLogsAndNoCommandIsDoneTwice() {
        Map<String, Integer> happened = new TreeMap<>();
        int seeds = Seeds.forEach(150, 5_000, seed -> {
            ClientRun run = new ClientRun(seed);
            run.run();
            run.happened().forEach((what, times) -> happened.merge(what, times, Integer::sum));
        });
        if (seeds >= 150)
            assertThat(happened).as("all of it happened, many times")
                    .hasSize(ClientRun.KINDS)
                    .allSatisfy((_, times) -> assertThat(times).isGreaterThan(30));
    }
}
