package io.tidemark.testing.model;

import io.tidemark.sim.mutation.StaleChanges;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProtocolBugsApplyTest {
    @Test
    void eachBugAppliesToTheSource() throws IOException {
        StaleChanges.requireNone(List.of(ProtocolBug.values()), ProtocolBug::change);
    }
}
