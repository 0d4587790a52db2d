package io.tidemark.broker.registry.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.registry.state.RegistryChange;
import java.util.List;
import java.util.function.Function;

/**
 * A method and a path of the API, with what serves them.
 *
 * @param pattern the segments of the path; one in braces matches any
 */
record RegistryRoute(String method, List<String> pattern, Handler handler) {

    /** How a route uses the registry. */
    sealed interface Handler {}

    /** How recent the image of a query must be. */
    enum Freshness {
        /** What an id stands for never changes, so any image will do that has it. */
        IMMUTABLE,
        /** The latest image, or this node's own while the leader cannot be reached. */
        BEST_EFFORT,
        /** The latest image. */
        STRICT
    }

    /** Reads an image. A text node as its result is sent as it is. */
    record Query(Freshness freshness, Function<RegistryRequest, JsonNode> read) implements Handler {}

    /**
     * Changes the registry.
     *
     * @param <T> the result of the change
     */
    record Update<T>(Function<RegistryRequest, RegistryChange<T>> change, Function<T, JsonNode> reply)
            implements
                Handler {}

    /** @param line such as {@code GET /subjects/{subject}} */
    static RegistryRoute of(String line, Handler handler) {
        List<String> parts = List.of(line.split(" ?/"));
        return new RegistryRoute(parts.getFirst(), parts.subList(1, parts.size()), handler);
    }

    static RegistryRoute query(String line, Function<RegistryRequest, JsonNode> read) {
        return of(line, new Query(Freshness.BEST_EFFORT, read));
    }

    static <T> RegistryRoute update(String line, Function<RegistryRequest, RegistryChange<T>> change,
            Function<T, JsonNode> reply) {
        return of(line, new Update<>(change, reply));
    }

    boolean matches(List<String> path) {
        if (path.size() != pattern.size())
            return false;
        for (int i = 0; i < path.size(); i++) {
            if (!pattern.get(i).startsWith("{") && !pattern.get(i).equals(path.get(i)))
                return false;
        }
        return true;
    }

    @Override
    public String toString() {
        return method + " /" + String.join("/", pattern);
    }
}
