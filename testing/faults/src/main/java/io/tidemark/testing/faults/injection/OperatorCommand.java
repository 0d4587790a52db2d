package io.tidemark.testing.faults.injection;

import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.faults.machine.ClusterUser;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** A command of the distribution that an operator repeats until it succeeds, since other faults may prevent it. */
final class OperatorCommand {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int PAUSE_MS = 1_000;

    /** What a command says if an earlier attempt, of which only the response was lost, has done it. */
    private static final Pattern IS_DONE = Pattern.compile("is not a voter|is already a voter");

    private OperatorCommand() {}

    /** Runs {@code tidemark} on the machine of a node, again and again until it succeeds. */
    static void run(TestBed bed, int node, String... words) throws IOException, InterruptedException {
        List<String> arguments = bed.machines().endpoint().command(ClusterUser.ADMIN, List.of(words));
        long end = System.nanoTime() + PATIENCE.toNanos();
        for (int attempt = 1;; attempt++) {
            String failure = bed.machines().run(node, arguments);
            if (failure == null || (attempt > 1 && IS_DONE.matcher(failure).find()))
                return;
            if (System.nanoTime() > end)
                throw new IllegalStateException(failure);
            Pause.ms(PAUSE_MS);
        }
    }
}
