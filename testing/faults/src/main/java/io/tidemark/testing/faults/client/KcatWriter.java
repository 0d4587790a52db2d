package io.tidemark.testing.faults.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.testing.cluster.Command;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Writes records with a process of kcat for each call, as an idempotent producer. Thread-safe. */
public final class KcatWriter {
    private static final int PATIENCE_S = 30;

    private final String bootstrapServers;

    /** Fails if kcat is not installed. */
    public KcatWriter(String bootstrapServers) throws IOException {
        if (!Command.isThere("kcat"))
            throw new IOException("The run needs kcat, as in Debian's package of that name");
        this.bootstrapServers = bootstrapServers;
    }

    /**
     * Writes some records. None times out, since librdkafka could then send the others again with a new epoch.
     *
     * @param lines each is a key, a colon and a value; an empty value makes a tombstone
     * @return whether all were acknowledged; otherwise each may be stored at any later time, or never
     */
    public boolean write(String topic, List<String> lines, Map<String, String> headers)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("kcat", "-P", "-b", bootstrapServers, "-t", topic,
                "-K", ":", "-Z", "-X", "partitioner=murmur2_random", "-X", "enable.idempotence=true",
                "-X", "message.timeout.ms=0"));
        headers.forEach((name, text) -> command.addAll(List.of("-H", name + "=" + text)));
        Process kcat = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        try {
            try (OutputStream in = kcat.getOutputStream()) {
                in.write((String.join("\n", lines) + "\n").getBytes(UTF_8));
            } catch (IOException hasEnded) {
                return false;
            }
            return kcat.waitFor(PATIENCE_S, TimeUnit.SECONDS) && kcat.exitValue() == 0;
        } finally {
            kcat.destroyForcibly();
        }
    }
}
