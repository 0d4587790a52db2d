package io.tidemark.testing.bench.light;

import io.tidemark.testing.cluster.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** A producer in another process, which reads a line for each record and prints the keys of acknowledged ones. */
final class RelayedProducer implements LightProducer {
    private final Map<String, Runnable> waiting = new ConcurrentHashMap<>();
    private final Process process;

    RelayedProducer(Command program) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(program.words())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(program.environment());
        process = builder.start();
        Thread.ofPlatform().daemon().start(() -> process.inputReader(StandardCharsets.UTF_8).lines()
                .forEach(key -> Objects.requireNonNull(waiting.remove(key)).run()));
    }

    @Override
    public void send(int partition, byte[] key, int valueBytes, Runnable acknowledged) {
        String hex = HexFormat.of().formatHex(key);
        waiting.put(hex, acknowledged);
        try {
            process.outputWriter(StandardCharsets.UTF_8)
                    .append(partition + " " + hex + " " + valueBytes + "\n").flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Unlike the process, its handle leaves the stream open that the other thread reads. */
    @Override
    public void close() {
        process.toHandle().destroyForcibly();
    }
}
