package io.tidemark.testing.faults.schedules;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Writes each record with a process of kcat. */
record KcatScheduleSender(String bootstrapServers) implements ScheduleSender {
    private static final int THREADS = 4;
    private static final int PATIENCE_S = 30;

    @Override
    public String name() {
        return "kcat";
    }

    @Override
    public int threads() {
        return THREADS;
    }

    @Override
    public boolean send(String topic, String key, @Nullable String value, Map<String, String> headers)
            throws IOException, InterruptedException {
        // With -Z, an empty value is a tombstone.
        List<String> command = new ArrayList<>(
                List.of("kcat", "-P", "-b", bootstrapServers, "-t", topic, "-K", ":", "-Z",
                        "-X", "partitioner=murmur2_random", "-X", "enable.idempotence=true", "-X",
                        "message.timeout.ms=20000"));
        headers.forEach((name, text) -> command.addAll(List.of("-H", name + "=" + text)));
        Process kcat = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        try {
            try (OutputStream in = kcat.getOutputStream()) {
                in.write((key + ":" + Objects.requireNonNullElse(value, "") + "\n").getBytes(UTF_8));
            } catch (IOException hasEnded) {
                return false;
            }
            return kcat.waitFor(PATIENCE_S, TimeUnit.SECONDS) && kcat.exitValue() == 0;
        } finally {
            kcat.destroyForcibly();
        }
    }
}
