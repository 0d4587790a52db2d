package io.tidemark.testing.bench.commands;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Writes and reads the same lines with {@code tidemark} and with kcat, in turns, and checks the number of records
 * after each run. A line is a key, a tab and a value.
 */
public final class RecordCommandsPart implements Part {
    private static final int RECORDS = Integer.getInteger("records", 3_000_000);
    private static final String INPUT = System.getProperty("input", "");
    /** With its defaults, librdkafka pauses for a second whenever its queue is full. */
    private static final String KCAT_OPTIONS = System.getProperty("kcat.options",
            "-X queued.min.messages=10000000 -X queued.max.messages.kbytes=2000000 -X fetch.wait.max.ms=10");
    private static final int FEW_RECORDS = 10;
    private static final int PARTITIONS = 6;
    /** In hex, these make lines of about 100 bytes. */
    private static final int RANDOM_BYTES = 44;

    private static final String PRODUCE = "\"$TIDEMARK\" produce $TOPIC --key-separator '\\t'";
    private static final String CONSUME = "\"$TIDEMARK\" consume $TOPIC --until-end";
    private static final String KCAT_PRODUCE = "kcat -b $TIDEMARK_BOOTSTRAP -P -t $TOPIC -K '\\t'";
    private static final String KCAT_CONSUME = "kcat -b $TIDEMARK_BOOTSTRAP -C -t $TOPIC -e -q "
            + KCAT_OPTIONS;

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        Path lines = INPUT.isEmpty() ? generate(directory.resolve("many.txt"), RECORDS)
                : Path.of(INPUT).toAbsolutePath();
        try (TidemarkCluster cluster = Clusters.tidemark(directory, 1)) {
            Command shell = CommandNode.start(cluster, directory);
            InputRuns many = new InputRuns("many", lines, shell, cluster.bootstrapServers());
            CommandCost.compare(figures, "produce_compacted",
                    () -> many.write(PRODUCE + " \"$FILE\"", "compact"),
                    "kcat", () -> many.write(KCAT_PRODUCE + " -l \"$FILE\"", "compact"));
            CommandCost.compare(figures, "produce_piped",
                    () -> many.write("cat \"$FILE\" | " + PRODUCE, "delete"),
                    "kcat", () -> many.write("cat \"$FILE\" | " + KCAT_PRODUCE, "delete"));
            CommandCost.compare(figures, "produce", () -> many.write(PRODUCE + " \"$FILE\"", "delete"),
                    "kcat", () -> many.write(KCAT_PRODUCE + " -l \"$FILE\"", "delete"));
            CommandCost.compare(figures, "consume", () -> many.read(CONSUME), "kcat",
                    () -> many.read(KCAT_CONSUME));
            CommandCost.compare(figures, "consume_json", () -> many.read(CONSUME + " --json"), "kcat",
                    () -> many.read(KCAT_CONSUME + " -J"));

            InputRuns few = new InputRuns("few", generate(directory.resolve("few.txt"), FEW_RECORDS), shell,
                    cluster.bootstrapServers());
            CommandCost.measure(figures, "produce_ten", () -> few.write(PRODUCE + " \"$FILE\"", "delete"));
            CommandCost.measure(figures, "consume_ten", () -> few.read(CONSUME));
        }
    }

    private static Path generate(Path file, int records) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        byte[] value = new byte[RANDOM_BYTES];
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int line = 0; line < records; line++) {
                random.nextBytes(value);
                out.write("key-" + line + "\t" + HexFormat.of().formatHex(value) + "\n");
            }
        }
        return file;
    }

    private static long countLines(Path file) throws IOException {
        try (Stream<String> lines = Files.lines(file, ISO_8859_1)) {
            return lines.count();
        }
    }

    /** The runs with one file of lines. Each write has a new topic, and a read uses the last of them. */
    private static final class InputRuns {
        private final String name;
        private final long records;
        private final Command shell;
        private final String servers;
        private int writes;

        InputRuns(String name, Path file, Command shell, String servers) throws IOException {
            this.name = name;
            this.shell = shell.withEnvironment(Map.of("FILE", file.toString()));
            this.servers = servers;
            records = countLines(file);
        }

        CommandCost write(String line, String cleanupPolicy) throws Exception {
            writes++;
            CreatedTopics.createAll(servers, List.of(new NewTopic(topic(), PARTITIONS, (short) 1)
                    .configs(Map.of("cleanup.policy", cleanupPolicy))), Map.of());
            CommandCost cost = run(line);
            requireAll(line, writtenRecords());
            return cost;
        }

        CommandCost read(String line) throws Exception {
            CommandCost cost = run(line + " > printed.txt");
            Path printed = shell.directory().resolve("printed.txt");
            requireAll(line, countLines(printed));
            Files.delete(printed);
            return cost;
        }

        private CommandCost run(String line) throws Exception {
            return CommandCost.of(shell.withEnvironment(Map.of("TOPIC", topic())), line);
        }

        private String topic() {
            return name + "-" + writes;
        }

        private long writtenRecords() throws Exception {
            Map<TopicPartition, OffsetSpec> ends = IntStream.range(0, PARTITIONS).boxed().collect(
                    Collectors.toMap(each -> new TopicPartition(topic(), each), _ -> OffsetSpec.latest()));
            try (Admin admin = Clusters.admin(servers)) {
                return admin.listOffsets(ends).all().get().values().stream()
                        .mapToLong(ListOffsetsResultInfo::offset).sum();
            }
        }

        private void requireAll(String line, long actual) {
            if (actual != records)
                throw new IllegalStateException(line + " had " + actual + " records instead of " + records);
        }
    }
}
