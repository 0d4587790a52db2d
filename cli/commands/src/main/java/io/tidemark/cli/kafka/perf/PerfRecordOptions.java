package io.tidemark.cli.kafka.perf;

import io.tidemark.cli.kafka.OptionRules;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.text.TextEncoding;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The keys and values that {@code kafka-producer-perf-test.sh} sends. A seed gives the same ones as in Kafka's tool. */
final class PerfRecordOptions {
    /** For a record and for the file. With {@link #MAX_PAYLOADS} it keeps them within a command's heap. */
    private static final int MAX_BYTES = 64 << 20;
    private static final int MAX_PAYLOADS = 1_000_000;
    private static final int LETTERS = 26;

    private enum KeyDistribution {
        NONE, RANGE, RANDOM
    }

    @Option(names = "--record-size", paramLabel = "BYTES", description = "Send values of this many random letters.")
    private int size;

    @Option(names = "--payload-file", paramLabel = "FILE", description = "Send random lines of this file.")
    private @Nullable Path file;

    @Option(names = "--payload-delimiter", paramLabel = "REGEX", defaultValue = "\\n", description = "What separates the file's values (default: a new line).")
    private Pattern delimiter;

    @Option(names = "--payload-monotonic", description = "Send the numbers from 0.")
    private boolean isMonotonic;

    @Option(names = "--key-distribution", paramLabel = "HOW", defaultValue = "none", description = "none (default), range for keys in turn, or random.")
    private KeyDistribution keys;

    @Option(names = "--record-key-range", paramLabel = "N", description = "Keys are the numbers below this one.")
    private int keyRange;

    @Option(names = "--random-seed", paramLabel = "N", description = "The seed of keys and values (default: 0).")
    private long seed;

    void check(OptionRules rules) {
        rules.one("--record-size", "--payload-file", "--payload-monotonic");
        rules.requirePositive("--record-size", "--record-key-range");
        if (size > MAX_BYTES)
            throw rules.usageError("--record-size must be at most " + MAX_BYTES);
        if ((keys == KeyDistribution.NONE) != (keyRange == 0))
            throw rules
                    .usageError("--record-key-range and --key-distribution range or random need each other");
    }

    /** Returns the function that creates a record from its number. */
    LongFunction<ProducerRecord<byte[], byte[]>> source(String topic, PrintWriter out)
            throws CommandException {
        List<byte[]> payloads = file == null ? List.of() : payloads(file, out);
        SplittableRandom random = new SplittableRandom(seed);
        return number -> {
            byte[] value = isMonotonic ? digits(number) : randomValue(payloads, random);
            byte[] key = switch (keys) {
                case NONE -> null;
                case RANGE -> digits(number % keyRange);
                case RANDOM -> digits(random.nextInt(keyRange));
            };
            return new ProducerRecord<>(topic, key, value);
        };
    }

    private byte[] randomValue(List<byte[]> payloads, SplittableRandom random) {
        if (!payloads.isEmpty())
            return payloads.get(random.nextInt(payloads.size()));
        byte[] letters = new byte[size];
        for (int at = 0; at < size; at++)
            letters[at] = (byte) ('A' + random.nextInt(LETTERS));
        return letters;
    }

    private static byte[] digits(long number) {
        return Long.toString(number).getBytes(StandardCharsets.UTF_8);
    }

    /** Splits the file as Latin-1, which keeps every byte as it is and takes no more memory than the file. */
    private List<byte[]> payloads(Path path, PrintWriter out) throws CommandException {
        out.println("Reading payloads from: " + path.toAbsolutePath());
        String text = latin1(read(path));
        List<byte[]> payloads = Pattern.compile(latin1(delimiter.pattern().getBytes(StandardCharsets.UTF_8)))
                .splitAsStream(text).limit(MAX_PAYLOADS + 1)
                .map(each -> each.getBytes(StandardCharsets.ISO_8859_1)).toList();
        if (text.isEmpty() || payloads.isEmpty() || payloads.size() > MAX_PAYLOADS)
            throw new CommandException(path + " must have from 1 to " + MAX_PAYLOADS + " payloads");
        out.println("Number of records read: " + payloads.size());
        return payloads;
    }

    private static String latin1(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static byte[] read(Path path) throws CommandException {
        // Payloads may be binary, so only a byte-order mark makes them text.
        try (InputStream in = TextEncoding
                .toUtf8(new ByteArrayInputStream(TextFile.bytes(path, MAX_BYTES)))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw TextFile.failure(path, e);
        }
    }
}
