package io.tidemark.common.admin.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class TableTest {
    private final StringWriter out = new StringWriter();
    private final Table table = new Table("NAME", "LAG", "NOTE");

    private String printed() {
        try (PrintWriter writer = new PrintWriter(out)) {
            table.print(writer, "  ");
        }
        return out.toString().replace(System.lineSeparator(), "\n");
    }

    @Test
    void numbersStandToTheRightAndTextToTheLeft() {
        table.row("a", 5, "x");
        table.row("longer", 12345L, null);
        assertThat(printed()).isEqualTo("  NAME      LAG  NOTE\n" //
                + "  a           5  x\n" //
                + "  longer  12345\n");
    }

    @Test
    void aColumnWithoutContentIsLeftOut() {
        table.row("a", 5, null);
        assertThat(printed()).isEqualTo("  NAME  LAG\n  a       5\n");
    }

    @Test
    void withoutRowsThereIsNoHeadingEither() {
        assertThat(printed()).isEmpty();
    }

    @Test
    void controlCharactersDoNotReachTheTerminal() {
        table.row("\u001b[2Jgone", 1, "a\nb");
        assertThat(printed()).contains("?[2Jgone", "a?b");
    }
}
