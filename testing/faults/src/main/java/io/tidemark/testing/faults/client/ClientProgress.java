package io.tidemark.testing.faults.client;

import io.tidemark.testing.cluster.Polling;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/** Counts the successes of each kind of client, so that one which does nothing cannot hide behind the others. Thread-safe. */
public final class ClientProgress {
    private final Map<String, Long> counts = new ConcurrentSkipListMap<>();

    public ClientProgress(List<String> kinds) {
        kinds.forEach(each -> counts.put(each, 0L));
    }

    public void count(String kind) {
        counts.merge(kind, 1L, Long::sum);
    }

    /** Waits for a further success of each kind, and returns the kinds that have had none. */
    public List<String> awaitEach(Duration patience) throws InterruptedException {
        Map<String, Long> before = Map.copyOf(counts);
        long end = System.nanoTime() + patience.toNanos();
        for (Polling polling = new Polling();; polling.pause()) {
            List<String> idle = counts.entrySet().stream()
                    .filter(each -> each.getValue().equals(before.get(each.getKey()))).map(Map.Entry::getKey)
                    .toList();
            if (idle.isEmpty() || System.nanoTime() > end)
                return idle;
        }
    }

    @Override
    public String toString() {
        return counts.entrySet().stream()
                .map(each -> String.format(Locale.ROOT, "%s %,d", each.getKey(), each.getValue()))
                .collect(Collectors.joining(", "));
    }
}
