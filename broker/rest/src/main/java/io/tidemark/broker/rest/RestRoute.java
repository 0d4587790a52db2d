package io.tidemark.broker.rest;

import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.rest.call.RestCall;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A method and a path, with the handler of their calls.
 *
 * @param pattern the segments, of which those in braces are variables
 * @param handler called on a worker
 */
record RestRoute(String method, List<String> pattern,
        Function<RestCall, CompletableFuture<HttpReply>> handler) {
    /** @param line such as {@code GET /topics/{topic}} */
    static RestRoute of(String line, Function<RestCall, CompletableFuture<HttpReply>> handler) {
        String[] words = line.split(" /", 2);
        return new RestRoute(words[0], List.of(words[1].split("/")), handler);
    }

    boolean matches(List<String> path) {
        return path.size() == pattern.size() && IntStream.range(0, path.size())
                .allMatch(i -> isVariable(pattern.get(i)) || pattern.get(i).equals(path.get(i)));
    }

    /** Returns the values of the variables in a path that matches. */
    Map<String, String> variables(List<String> path) {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < pattern.size(); i++) {
            String segment = pattern.get(i);
            if (isVariable(segment))
                values.put(segment.substring(1, segment.length() - 1), path.get(i));
        }
        return values;
    }

    private static boolean isVariable(String segment) {
        return segment.startsWith("{");
    }

    @Override
    public String toString() {
        return method + " /" + String.join("/", pattern);
    }
}
