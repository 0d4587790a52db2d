package io.tidemark.testing.faults.schedules;

import io.tidemark.testing.faults.client.KcatWriter;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes each record with a process of kcat. */
record KcatScheduleSender(KcatWriter kcat) implements ScheduleSender {
    private static final int THREADS = 4;

    @Override
    public String name() {
        return "kcat";
    }

    @Override
    public int threads() {
        return THREADS;
    }

    @Override
    public WriteOutcome send(String topic, String key, @Nullable String value, Map<String, String> headers)
            throws IOException, InterruptedException {
        return kcat.write(topic, List.of(key + ":" + Objects.requireNonNullElse(value, "")), headers)
                ? WriteOutcome.ACKNOWLEDGED : WriteOutcome.UNKNOWN;
    }
}
