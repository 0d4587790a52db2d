package io.tidemark.common.port;

import java.io.IOException;

/** Work without a result that may block on a disk or the network. */
@FunctionalInterface
public interface IoAction {
    void run() throws IOException;
}
