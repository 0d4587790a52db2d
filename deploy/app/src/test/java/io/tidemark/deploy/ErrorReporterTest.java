package io.tidemark.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.CommandException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

/** Tests the sentence about a failed command. */
class ErrorReporterTest {
    /** A cluster's error can contain the name of a topic or a user, or whatever its node says. */
    @Test
    void theTerminalGetsNoControlCharactersOfACluster() {
        StringWriter err = new StringWriter();
        new ErrorReporter(() -> false).report(new PrintWriter(err), "tidemark produce",
                new CommandException("User:\u001b[2Jann may not\nWrite topic \u202eorders"));
        assertThat(err.toString().strip())
                .isEqualTo("tidemark produce: User:?[2Jann may not Write topic ?orders.");
    }
}
