package io.tidemark.broker.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Reduces a connection's input to its request line and Host, once the headers have ended. Probes that are written with
 * echo and netcat end their lines with a bare LF, or their headers by closing their output, and the decoder would refuse both.
 */
final class RequestLineFilter extends ByteToMessageDecoder {
    private static final String HOST = "Host:";

    /** The bytes before this index contain no end of the headers. */
    private int scanned;
    private boolean isDone;

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> out) {
        if (isDone) {
            input.skipBytes(input.readableBytes());
        } else if (input.readableBytes() > HttpLimits.MAX_HEADER_BYTES) {
            // The decoder applies the limits.
            context.pipeline().remove(this);
        } else if (hasEmptyLine(input)) {
            decodeLast(context, input, out);
        }
    }

    private boolean hasEmptyLine(ByteBuf input) {
        String added = input.toString(scanned, input.writerIndex() - scanned, StandardCharsets.ISO_8859_1);
        scanned = Math.max(0, input.writerIndex() - "\n\r".length());
        return added.contains("\n\n") || added.contains("\n\r\n");
    }

    @Override
    protected void decodeLast(ChannelHandlerContext context, ByteBuf input, List<Object> out) {
        String head = input.readString(input.readableBytes(), StandardCharsets.ISO_8859_1).stripLeading();
        if (!isDone && head.contains("\n"))
            out.add(Unpooled.copiedBuffer(
                    head.lines().findFirst().orElseThrow().strip() + "\r\nHost: " + host(head) + "\r\n\r\n",
                    StandardCharsets.ISO_8859_1));
        isDone = true;
    }

    /** Only probes leave the header out. */
    private static String host(String head) {
        return head.lines().skip(1).takeWhile(line -> !line.isEmpty())
                .filter(line -> line.regionMatches(true, 0, HOST, 0, HOST.length())).findFirst()
                .map(line -> line.substring(HOST.length()).strip()).orElse("node");
    }
}
