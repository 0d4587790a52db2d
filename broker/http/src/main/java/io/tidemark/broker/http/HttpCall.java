package io.tidemark.broker.http;

import java.util.List;
import java.util.Map;

/**
 * A complete request of an authenticated client. Immutable.
 *
 * @param method GET also for HEAD, whose reply the listener sends without the body
 * @param path the decoded segments, without empty ones
 * @param query the values of each parameter
 * @param headers by their names in lower case, without Authorization; the values of a repeated one are joined by commas
 * @param body decoded, without a byte-order mark
 */
public record HttpCall(HttpCaller caller, String method, List<String> path, Map<String, List<String>> query,
        Map<String, String> headers, String body) {}
