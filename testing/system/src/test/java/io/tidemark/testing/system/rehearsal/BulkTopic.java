package io.tidemark.testing.system.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Command;
import java.io.BufferedWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** A topic that kcat fills and reads as fast as it can, with librdkafka's defaults: acks=all and no idempotence. */
record BulkTopic(String name, int megabytes, Command kcat, RehearsalJournal journal) {
    private static final int RECORD_BYTES = 10_000;
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Returns once all records are acknowledged. */
    void load(ShopLogin login) throws Exception {
        journal.note("Loading " + megabytes + " MB into " + name);
        Path input = Files.createTempFile(name, ".txt");
        try {
            try (BufferedWriter lines = Files.newBufferedWriter(input)) {
                String value = "x".repeat(RECORD_BYTES);
                for (int key = 0; key < records(); key++)
                    lines.write(key + ":" + value + "\n");
            }
            run(login, "-P", "-K:", "-l", input.toString());
        } finally {
            Files.delete(input);
        }
        journal.note("Loaded " + name);
    }

    /** Reads the whole topic. Nothing fails during a load, so even this writer must have no duplicates. */
    void expectEachRecordOnce(ShopLogin login) throws Exception {
        List<String> stored = run(login, "-C", "-e", "-q", "-Xcheck.crcs=true", "-f", "%k %S\\n").lines()
                .toList();
        Set<String> distinct = Set.copyOf(stored);
        long lost = IntStream.range(0, records()).filter(key -> !distinct.contains(key + " " + RECORD_BYTES))
                .count();
        String summary = "%s: %d acknowledged, %d stored, %d lost".formatted(name, records(), stored.size(),
                lost);
        if (lost == 0 && stored.size() == records())
            journal.note(summary);
        else
            journal.fail(summary);
    }

    private int records() {
        return megabytes * (1_000_000 / RECORD_BYTES);
    }

    private String run(ShopLogin login, String... options) throws Exception {
        Command.Ended ended = kcat.with(login.kcatOptions()).with("-t", name).with(options).run(PATIENCE);
        journal.attach(ended.err());
        assertThat(ended.exitCode()).as("kcat for %s: %s", name, ended.complaint()).isZero();
        return ended.out();
    }
}
