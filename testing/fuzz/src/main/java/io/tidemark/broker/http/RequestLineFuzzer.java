package io.tidemark.broker.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.util.List;
import java.util.stream.Stream;

/** What a probe sends to the metrics' port, in pieces of any size: the decoder gets one request at most. */
public final class RequestLineFuzzer implements FuzzTarget {
    @Override
    public List<byte[]> validInputs() {
        return Stream.of("GET /metrics HTTP/1.1\r\nHost: a\r\n\r\n", "GET /health/ready HTTP/1.0\n\n",
                "GET /health/live HTTP/1.0\n").map(each -> FuzzInput.of(3, each.getBytes(ISO_8859_1)))
                .toList();
    }

    @Override
    public boolean accepts(byte[] input) {
        FuzzInput in = new FuzzInput(input);
        int pieceBytes = 1 + in.index(256);
        byte[] sent = in.rest();
        String passed = filter(sent, pieceBytes);
        if (passed.isEmpty())
            return false;
        assertThat(passed).matches("[^\r\n]+\r\nHost: [^\r\n]*\r\n\r\n");
        assertThat(new String(sent, ISO_8859_1).stripLeading())
                .startsWith(passed.lines().findFirst().orElseThrow());
        return true;
    }

    private static String filter(byte[] sent, int pieceBytes) {
        EmbeddedChannel channel = new EmbeddedChannel(new RequestLineFilter());
        for (int start = 0; start < sent.length; start += pieceBytes)
            channel.writeInbound(
                    Unpooled.copiedBuffer(sent, start, Math.min(pieceBytes, sent.length - start)));
        channel.finish();
        StringBuilder passed = new StringBuilder();
        for (Object each : channel.inboundMessages())
            passed.append(((ByteBuf) each).toString(ISO_8859_1));
        channel.releaseInbound();
        return passed.toString();
    }
}
