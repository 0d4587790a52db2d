package io.tidemark.replication.s3;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** A server on this machine that gives prepared responses, one after the other, and then always the last one. */
final class ScriptedServer implements AutoCloseable {
    /**
     * A response.
     *
     * @param missingBytes how many bytes are announced beyond the body, before the connection breaks
     */
    record Response(int status, Map<String, String> headers, String body, int missingBytes) {
        static Response ok(String body) {
            return new Response(200, Map.of(), body, 0);
        }

        static Response error(int status, String code) {
            return new Response(status, Map.of("Content-Type", "application/xml"),
                    "<Error><Code>" + code + "</Code><Message>as the test wants</Message></Error>", 0);
        }

        static Response part(String body) {
            return new Response(206, Map.of("Content-Range", "bytes 0-" + (body.length() - 1) + "/1000"),
                    body, 0);
        }

        Response with(String header, String value) {
            Map<String, String> all = new HashMap<>(headers);
            all.put(header, value);
            return new Response(status, all, body, missingBytes);
        }

        Response brokenOff() {
            return new Response(status, headers, body.substring(0, body.length() / 2),
                    body.length() - body.length() / 2);
        }
    }

    private final List<Response> responses;
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger expectations = new AtomicInteger();
    private final AtomicInteger plainPuts = new AtomicInteger();
    private final HttpServer server;
    private volatile String lastAuthorization = "";
    private volatile byte[] lastBody = {};
    private volatile boolean readsBodies = true;

    ScriptedServer(Response... responses) throws IOException {
        this.responses = List.of(responses);
        // Otherwise the end of a response waits for the acknowledgement of its head.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
    }

    /** Makes it respond to the headers, and close a connection on which a large body is still being sent. */
    ScriptedServer ignoringBodies() {
        readsBodies = false;
        return this;
    }

    private void respond(HttpExchange exchange) throws IOException {
        Response response = responses.get(Math.min(requests.getAndIncrement(), responses.size() - 1));
        lastAuthorization = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        if (exchange.getRequestHeaders().containsKey("Expect"))
            expectations.incrementAndGet();
        if (exchange.getRequestMethod().equals("PUT")
                && !exchange.getRequestHeaders().containsKey("If-None-Match"))
            plainPuts.incrementAndGet();
        if (readsBodies)
            lastBody = exchange.getRequestBody().readAllBytes();
        byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
        response.headers().forEach(exchange.getResponseHeaders()::set);
        exchange.sendResponseHeaders(response.status(), body.length + response.missingBytes());
        exchange.getResponseBody().write(body);
        exchange.getResponseBody().flush();
        exchange.close();
    }

    URI endpoint() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    String lastAuthorization() {
        return lastAuthorization;
    }

    String lastBody() {
        return new String(lastBody, StandardCharsets.UTF_8);
    }

    /** How many requests had the header {@code Expect}. */
    int expectations() {
        return expectations.get();
    }

    /** How many uploads had no condition. */
    int plainPuts() {
        return plainPuts.get();
    }

    int requests() {
        return requests.get();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
