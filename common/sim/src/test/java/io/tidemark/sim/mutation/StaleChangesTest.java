package io.tidemark.sim.mutation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StaleChangesTest {
    private static final String TYPE = "io.tidemark.common.system.SystemClock";

    private static SourceChange removal(String text) {
        return new SourceChange(TYPE, Map.of(text, ""));
    }

    @Test
    void aTextThatOccursOnceApplies() throws IOException {
        StaleChanges.requireNone(List.of("package io.tidemark"), StaleChangesTest::removal);
    }

    @Test
    void eachTextThatIsMissingOrAmbiguousIsReportedWithItsBugAndItsFile() {
        assertThatThrownBy(
                () -> StaleChanges.requireNone(List.of("no such text", ";"), StaleChangesTest::removal))
                .isInstanceOf(AssertionError.class).hasMessageContainingAll("\"no such text\": ",
                        "SystemClock.java does not contain: no such text",
                        "SystemClock.java contains more than once: ;");
    }

    @Test
    void aRenamedClassIsReported() {
        assertThatThrownBy(() -> StaleChanges.requireNone(List.of("a bug"),
                _ -> new SourceChange(TYPE + "Renamed", Map.of())))
                .hasMessageContaining("\"a bug\": No module has the source of " + TYPE + "Renamed");
    }

    @Test
    void aReferenceToARemovedMutationIsReported() {
        assertThatThrownBy(() -> StaleChanges.requireNone(List.of("a bug"),
                _ -> Optional.<SourceChange>empty().orElseThrow()))
                .hasMessageContaining("\"a bug\": the mutation that it refers to");
    }
}
