package io.tidemark.cli.verify.workload;

import io.tidemark.common.admin.CommandException;
import java.time.Duration;
import org.apache.kafka.common.KafkaException;

/** Runs one session after the other until the process is to end, whatever happens to them. Owned by its thread. */
public final class ClientLoop implements Runnable {
    /** Bounds how often a client restarts while there is no cluster to serve it. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final ProcessContext process;
    private final ClientWorkload workload;
    private final int slot;

    /** @param slot the place of this loop among those of the process, from 0 */
    public ClientLoop(ProcessContext process, ClientWorkload workload, int slot) {
        this.process = process;
        this.workload = workload;
        this.slot = slot;
    }

    @Override
    public void run() {
        while (!process.stop().isRequested()) {
            SessionContext context = SessionContext.begin(process, slot);
            try {
                workload.session(context).run();
            } catch (CommandException | KafkaException | IllegalStateException e) {
                process.log()
                        .accept("Client %d ends: %s".formatted(context.number(), ClientFailures.text(e)));
            }
            context.pause(PAUSE);
        }
    }
}
