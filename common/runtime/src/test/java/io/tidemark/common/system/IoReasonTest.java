package io.tidemark.common.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;

class IoReasonTest {
    @Test
    void aDeniedAccessNamesTheFileAndTheUser() {
        assertThat(IoReason.of(new AccessDeniedException("/data")))
                .isEqualTo("/data: permission denied for the user " + System.getProperty("user.name"));
    }

    @Test
    void otherExceptionsKeepTheirMessages() {
        assertThat(IoReason.of(new IllegalArgumentException("too long"))).isEqualTo("too long");
        assertThat(IoReason.of(new IOException())).isEqualTo("IOException");
    }
}
