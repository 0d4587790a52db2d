package io.tidemark.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.health.HealthFinding;
import io.tidemark.common.admin.health.PartitionNames;
import io.tidemark.common.admin.health.Severity;
import io.tidemark.common.admin.health.Subject;
import io.tidemark.common.admin.text.JsonLines;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class FindingOutputTest {
    @Test
    void aWritersNameCannotControlTheTerminal() {
        HealthFinding finding = new HealthFinding("writersHeldBack", Severity.NOTICE,
                new Subject(Subject.Kind.BROKER, "1"),
                null, "", "loader\033[2J\2332J", "", List.of(), new PartitionNames(0, List.of()));
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);

        FindingOutput.print(List.of(finding), out);
        new JsonLines(out).write(FindingOutput.json(finding));

        assertThat(text.toString()).contains("loader?[2J?2J", "writersHeldBack").doesNotContain("\033[2J",
                "\233");
    }
}
