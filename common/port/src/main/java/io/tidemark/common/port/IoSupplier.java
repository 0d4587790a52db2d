package io.tidemark.common.port;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Work with a result that may block on a disk or the network. */
@FunctionalInterface
public interface IoSupplier<T extends @Nullable Object> {
    T run() throws IOException;
}
