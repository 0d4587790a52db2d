package io.tidemark.testing.cluster;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;

/**
 * Returns leadership to the preferred replicas at a moment that the test chooses. Otherwise the controller does so 10 to
 * 20 seconds after a broker is back, in the middle of whatever the test checks then.
 */
public final class PreferredLeaders {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private PreferredLeaders() {}

    /**
     * Elects until the active controller has no partition left to move, internal topics included. All brokers must be
     * running. The new leaders may still be loading their state afterwards.
     */
    public static void restore(Admin admin) throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        Polling polling = new Polling();
        for (Optional<String> left = elect(admin); left.isPresent(); left = elect(admin)) {
            if (System.nanoTime() > deadline)
                throw new AssertionError("Timed out waiting for the preferred leaders: " + left.get());
            polling.pause();
        }
    }

    /** The same with a client of its own. */
    public static void restore(Map<String, Object> clientSettings) throws InterruptedException {
        try (Admin admin = Admin.create(clientSettings)) {
            restore(admin);
        }
    }

    /** Returns why another attempt is needed. The response lists only the partitions that needed an election. */
    private static Optional<String> elect(Admin admin) throws InterruptedException {
        try {
            Map<TopicPartition, Optional<Throwable>> needed = admin.electLeaders(ElectionType.PREFERRED, null)
                    .partitions().get();
            return needed.isEmpty() ? Optional.empty() : Optional.of(needed.toString());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RetriableException)
                return Optional.of(e.toString());
            throw new AssertionError("Failed to elect the preferred leaders", e);
        }
    }
}
