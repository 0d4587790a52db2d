package io.tidemark.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SingleDashOptionsTest {
    private final StringWriter text = new StringWriter();
    private final PrintWriter out = new PrintWriter(text);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topics           | -create -topic t -partitions=3 | --create --topic t --partitions=3
            topics           | -desc -bootstrap a:1 -h        | --desc --bootstrap a:1 -h
            topics           | -topic -list -delete           | --topic -list --delete
            topics           | -topic=t -delete               | --topic=t --delete
            console-producer | -producer.config -file         | --producer.config -file
            consumer-groups  | -gro -all-groups -shift-by -1  | --gro -all-groups --shift-by -1
            consumer-groups  | -state -list                   | --state --list
            storage          | format -cfile -t -abc          | format -cfile -t -abc
            """)
    void optionsGetASecondDashAndValuesDoNot(String tool, String given, String expected) {
        CommandLine parser = Objects.requireNonNull(
                KafkaTools.find("kafka-" + tool + ".sh", out, out, new ErrorReporter(() -> false)));
        assertThat(SingleDashOptions.normalize(parser.getCommandSpec(), given.split(" ")))
                .containsExactly(expected.split(" "));
    }

    @Test
    void aRemovedOptionWithOneDashGetsItsHint() {
        String[] words = {"kafka-topics.sh", "-list", "-zookeeper", "a:1"};
        assertThat(Tidemark.run(words, Map.of(), out, out)).isEqualTo(ErrorReporter.EXIT_BAD_ARGUMENT);
        assertThat(text.toString()).contains("there is no ZooKeeper");
    }
}
