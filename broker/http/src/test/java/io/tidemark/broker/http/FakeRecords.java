package io.tidemark.broker.http;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** An application for records below {@code /records}, whose calls the test completes. */
final class FakeRecords implements RecordApplication {
    static final String ALLOWED_ORIGIN = "https://shop.example";

    record OpenCall(RecordCall call, CompletableFuture<HttpReply> reply) {}

    final BlockingQueue<OpenCall> calls = new LinkedBlockingQueue<>();

    @Override
    public boolean serves(RequestHead request) {
        return request.path().contains("records");
    }

    @Override
    public boolean allowsOrigin(String origin) {
        return origin.equals(ALLOWED_ORIGIN);
    }

    @Override
    public CompletableFuture<HttpReply> handle(RecordCall call, HttpApplication registry) {
        if (!call.head().path().contains("later"))
            return completedFuture(new HttpReply(200, Map.of(), ByteBuffer.wrap(call.body())));
        OpenCall open = new OpenCall(call, new CompletableFuture<>());
        calls.add(open);
        return open.reply();
    }

    @Override
    public HttpReply refusal(int status, String message) {
        return TestHttpNode.reply(status, "records refused: " + message);
    }
}
