package io.tidemark.common.admin;

import java.util.concurrent.TimeUnit;

/** Makes a command wait, such as between two polls of the cluster. */
public final class PollingPause {
    private PollingPause() {}

    public static void ofMillis(long millis) throws CommandException {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            throw CommandException.interrupted(e);
        }
    }
}
