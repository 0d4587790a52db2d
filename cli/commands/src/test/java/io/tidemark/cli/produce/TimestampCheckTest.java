package io.tidemark.cli.produce;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.cluster.ResourceSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TimestampCheckTest {
    private static final long SECONDS = 1_700_000_000L;

    private static TimestampCheck check(boolean acceptsAny) {
        return new TimestampCheck(new ResourceSettings(Map.of()), acceptsAny);
    }

    @Test
    void anotherUnitIsRefusedUnlessItIsAskedFor() {
        assertThatThrownBy(() -> check(false).check(SECONDS))
                .hasMessageContaining("seems to be in seconds").hasMessageContaining("Write 1700000000000");
        assertThatThrownBy(() -> check(false).check(SECONDS * 1_000_000))
                .hasMessageContaining("microseconds");
        assertThatNoException().isThrownBy(() -> check(true).check(SECONDS));
    }
}
