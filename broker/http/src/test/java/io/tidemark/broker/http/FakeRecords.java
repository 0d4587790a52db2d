package io.tidemark.broker.http;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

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
    public boolean isRead(RequestHead request) {
        return request.path().contains("read");
    }

    @Override
    public boolean allowsOrigin(String origin) {
        return origin.equals(ALLOWED_ORIGIN);
    }

    /** Below {@code signed}, a body is genuine if it begins with {@code x}. */
    @Override
    public Optional<BodySignature> signatureOf(RequestHead request) {
        return Optional.<BodySignature>of(new BodySignature() {
            @Override
            public KafkaPrincipal user() {
                return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "hook");
            }

            @Override
            public boolean matches(byte[] body) {
                return body[0] == 'x';
            }
        }).filter(_ -> request.path().contains("signed"));
    }

    /** Each part ends with a semicolon, and its answer is the body of its reply. */
    @Override
    public Optional<BodyParts> partsOf(RequestHead request) {
        return Optional.<BodyParts>of(new BodyParts() {
            @Override
            public int next(ByteBuffer input, boolean isLast) {
                return Unpooled.wrappedBuffer(input).bytesBefore((byte) ';') + 1;
            }

            @Override
            public Optional<PartAnswer> answer(HttpReply reply) {
                return Optional.of(new PartAnswer(reply.body(), reply.status() == 404));
            }
        }).filter(_ -> request.path().contains("parts"));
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
    public HttpReply refusal(RequestHead request, int status, String message) {
        return TestHttpNode.reply(status, "records refused: " + message);
    }
}
