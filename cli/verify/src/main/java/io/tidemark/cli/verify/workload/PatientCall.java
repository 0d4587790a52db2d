package io.tidemark.cli.verify.workload;

import io.tidemark.cli.StopSignal;
import org.apache.kafka.common.errors.TimeoutException;

/** Repeats a call of the transactional API after a timeout, as Kafka's client demands. */
final class PatientCall {
    /** With {@link SessionContext#MAX_BLOCK} for each, an outage of a minute is survived. */
    private static final int MAX_ATTEMPTS = 8;

    private PatientCall() {}

    /**
     * Makes the call.
     *
     * @throws TimeoutException if there is still no response, or the process is to end
     */
    static void run(Runnable call, StopSignal stop) {
        for (int attempt = 1;; attempt++) {
            try {
                call.run();
                return;
            } catch (TimeoutException e) {
                if (attempt == MAX_ATTEMPTS || stop.isRequested())
                    throw e;
            }
        }
    }
}
