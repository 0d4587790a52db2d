package io.tidemark.cli.verify.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.cli.verify.history.OperationStep.Polled;
import io.tidemark.cli.verify.history.OperationStep.Position;
import io.tidemark.cli.verify.history.OperationStep.ReadRecordValue;
import io.tidemark.cli.verify.history.OperationStep.Sent;
import io.tidemark.cli.verify.history.OperationStep.Topic;
import io.tidemark.common.admin.CommandException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryReaderTest {
    private static final HistoryClient WRITER = new HistoryClient("writer", 1, true, -1, false, "");
    private static final HistoryClient READER = new HistoryClient("reader", 2, false, 0, true, "a group");

    @TempDir
    private Path directory;

    @Test
    void aHistoryIsReadAsItWasWritten() throws Exception {
        List<OperationStep> known = List.of(new Sent("or-ders", 3, 17, OperationStep.UNKNOWN_OFFSET));
        List<OperationStep> all = List.of(new Sent("or-ders", 3, 17, 5),
                new Polled("or-ders", 0, List.of(new ReadRecordValue(0, 8), new ReadRecordValue(2, -1))),
                new Position("or-ders", 0, 3), new Topic("new", 4));
        try (HistoryWriter writer = new HistoryWriter(directory.resolve("a.jsonl"))) {
            writer.client(READER);
            long number = writer.begin(READER.number(), OperationKind.TRANSACTION, "two \"steps\"", known);
            writer.end(number, OperationResult.FAILED, "aborted", all);
        }

        List<Operation> ended = new ArrayList<>();
        List<Operation> begun = new ArrayList<>();
        HistoryReader.read(directory, new HistoryVisitor() {
            @Override
            public void begun(Operation operation) {
                begun.add(operation);
            }

            @Override
            public void ended(Operation operation) {
                ended.add(operation);
            }
        });

        assertThat(begun).singleElement().satisfies(each -> {
            assertThat(each.steps()).isEqualTo(known);
            assertThat(each.endedAt()).isEqualTo(Operation.NEVER);
        });
        assertThat(ended).singleElement().satisfies(each -> {
            assertThat(each)
                    .isEqualTo(new Operation(new OperationId("a.jsonl", 1), READER, OperationKind.TRANSACTION,
                            "two \"steps\"", begun.getFirst().begunAt(), each.endedAt(),
                            OperationResult.FAILED, "aborted",
                            all));
            assertThat(each.endedAt()).isGreaterThanOrEqualTo(each.begunAt());
        });
    }

    @Test
    void processesAreMergedByTime() throws Exception {
        write("a.jsonl", client("a", 1), begin(1, 1, 10), end(1, 40), begin(2, 1, 50), end(2, 60));
        write("b.jsonl", client("b", 2), begin(1, 2, 20), end(1, 30), begin(2, 2, 45), end(2, 70));
        write("notes.txt", "not a part of it");

        assertThat(readEnds()).containsExactly("b.jsonl operation 1", "a.jsonl operation 1",
                "a.jsonl operation 2",
                "b.jsonl operation 2");
    }

    @Test
    void aLineThatAKilledProcessHasTornIsIgnoredWhereverItEnds() throws Exception {
        String whole = client("a", 1) + begin(1, 1, 10) + end(1, 40) + begin(2, 1, 50);
        byte[] last = end(2, 60).getBytes(StandardCharsets.UTF_8);
        int complete = last.length - 1;
        for (int length = 0; length <= last.length; length++) {
            String torn = new String(Arrays.copyOf(last, length), StandardCharsets.UTF_8);
            write("a.jsonl", whole + torn);

            List<Operation> ended = read();

            assertThat(ended).hasSize(2);
            assertThat(ended.getLast().result()).as(torn)
                    .isEqualTo(length < complete ? OperationResult.UNKNOWN : OperationResult.OK);
        }
    }

    @Test
    void damageIsRefusedWithItsFileAndLine() throws Exception {
        String good = client("a", 1) + begin(1, 1, 10);
        assertRefused(good + "{\"end\":1,\"at\n" + end(1, 20), "a.jsonl is damaged in line 3 (");
        assertRefused(good + "\0\0\0\0\n", "a.jsonl is damaged in line 3 (");
        assertRefused(good + end(1, 20).replace("ok", "oj"),
                "a.jsonl is damaged in line 3 (\"oj\" is unknown).");
        assertRefused(good + end(2, 20), "line 3 (operation 2 ends without a beginning).");
        assertRefused(good + begin(1, 1, 20), "line 3 (operation 1 begins again).");
        assertRefused(good + begin(2, 5, 20), "line 3 (client 5 is not described).");
        assertRefused(good + begin(-2, 1, 20), "line 3 (-2 is not a number of an operation).");
        assertRefused(good + "{}\n", "line 3 (neither a client nor an operation).");
        assertRefused(good + "{\"end\":1,\"steps\":[{\"send\":\"orders\"}]}\n",
                "line 3 (a step without a partition).");
        assertRefused(good + "{\"end\":1,\"steps\":[{\"send\":\"orders-x\"}]}\n",
                "line 3 (a step without a partition).");
        assertRefused(good + "{\"end\":true}\n", "a.jsonl is damaged in line 3 (");
        assertRefused(good + "[]\n", "line 3 (a value of the wrong type).");
    }

    @Test
    void twoRunsInOneDirectoryAreRefused() throws Exception {
        write("a.jsonl", client("a", 1));
        write("b.jsonl", client("b", 1));

        assertThatThrownBy(this::read).isInstanceOf(CommandException.class)
                .hasMessageContaining("its clients a and b have the same number, 1");
    }

    @Test
    void aDirectoryWithoutAHistoryIsRefused() {
        assertThatThrownBy(this::read).isInstanceOf(CommandException.class)
                .hasMessageContaining("There is no history");
        assertThatThrownBy(() -> HistoryReader.read(directory.resolve("none"), _ -> {}))
                .isInstanceOf(CommandException.class).hasMessageContaining("Failed to read the history");
    }

    private void assertRefused(String text, String sentence) throws IOException {
        write("a.jsonl", text);
        assertThatThrownBy(this::read).isInstanceOf(CommandException.class).hasMessageContaining(sentence)
                .hasMessageNotContaining("\n");
    }

    private List<Operation> read() throws CommandException {
        List<Operation> ended = new ArrayList<>();
        HistoryReader.read(directory, ended::add);
        return ended;
    }

    private List<String> readEnds() throws CommandException {
        return read().stream().map(each -> each.id().toString()).toList();
    }

    private void write(String file, String... lines) throws IOException {
        Files.writeString(directory.resolve(file), String.join("", lines));
    }

    private static String client(String name, int number) {
        return "{\"client\":\"" + name + "\",\"number\":" + number + ",\"idempotent\":"
                + WRITER.isIdempotent()
                + ",\"acks\":-1,\"committed\":false,\"group\":\"\"}\n";
    }

    private static String begin(int number, int client, long at) {
        return "{\"begin\":" + number + ",\"client\":" + client + ",\"at\":" + at
                + ",\"kind\":\"send\",\"steps\":[]}\n";
    }

    private static String end(int number, long at) {
        return "{\"end\":" + number + ",\"at\":" + at
                + ",\"result\":\"ok\",\"unheard-of\":[{}],\"steps\":[]}\n";
    }
}
