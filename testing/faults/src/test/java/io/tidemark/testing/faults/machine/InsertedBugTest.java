package io.tidemark.testing.faults.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class InsertedBugTest {
    @Test
    void theBugStillFitsTheSourceOfTheHighWatermark() throws IOException {
        assertThat(InsertedBug.changedSource()).containsOnlyOnce("follower != followers.all()[0]");
    }
}
