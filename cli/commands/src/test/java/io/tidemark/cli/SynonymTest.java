package io.tidemark.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

class SynonymTest {
    private final Reader reader = new Reader();

    @Command
    static final class Reader {
        @Parameters(index = "0")
        private @Nullable String topic;

        @Parameters(index = "1..*")
        private @Nullable List<String> files;

        @Option(names = "--max")
        private int max;

        @Option(names = "--from")
        private @Nullable String from;

        @Option(names = {"-n",
            "--count"}, hidden = true, description = "--max=VALUE", preprocessor = Synonym.class)
        int count;

        @Option(names = "-o", hidden = true, description = "--from=VALUE", preprocessor = Synonym.class)
        @Nullable
        String offset;

        @Option(names = {"-b",
            "--from-beginning"}, hidden = true, description = "--from=earliest", preprocessor = Synonym.class)
        boolean fromBeginning;

        @Option(names = "-C", hidden = true, description = "", preprocessor = Synonym.class)
        boolean consumer;

        @Option(names = {"-t",
            "--topic"}, hidden = true, description = Synonym.PARAMETER, preprocessor = Synonym.class)
        @Nullable
        String namedTopic;
    }

    private void parse(String line) {
        new CommandLine(reader).parseArgs(line.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders -n 5", "--count=5 orders", "-n5 --topic orders", "--topic=orders -n=5",
        "-C -torders --count 5", "-Cn5 orders", "orders -Cbn5"})
    void anotherNameSetsTheSameOption(String line) {
        parse(line);
        assertThat(reader.topic).isEqualTo("orders");
        assertThat(reader.max).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"t -o -5", "t -o-5", "-o=-5 t"})
    void aValueMayBeginWithAMinus(String line) {
        parse(line);
        assertThat(reader.from).isEqualTo("-5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"t --from-beginning", "-b t", "-Cb t", "-bC t"})
    void anOptionWithoutAValueStandsForOneWithIt(String line) {
        parse(line);
        assertThat(reader.from).isEqualTo("earliest");
    }

    @Test
    void furtherParametersKeepTheirPlaces() {
        parse("--topic t a.txt b.txt");
        assertThat(reader.topic).isEqualTo("t");
        assertThat(reader.files).containsExactly("a.txt", "b.txt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"t -n", "t --max 1 -n 2", "t -n x"})
    void whatIsWrongForTheOptionIsWrongForItsSynonym(String line) {
        assertThatThrownBy(() -> parse(line)).isInstanceOf(ParameterException.class);
    }
}
