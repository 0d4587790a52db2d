package io.tidemark.common.admin.registry;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.admin.CommandException;
import org.jspecify.annotations.Nullable;

/** Carries the calls of a {@link RegistryClient}: by HTTP in a command, within the node in the console. */
@FunctionalInterface
public interface RegistryExchange extends AutoCloseable {
    /** Sends a request. Its path is encoded, and may have a query. */
    RegistryResponse send(String method, String path, @Nullable JsonNode body) throws CommandException;

    @Override
    default void close() {}
}
