package io.tidemark.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufHolder;
import io.netty.channel.FileRegion;
import io.netty.channel.MessageSizeEstimator;

/**
 * Estimates the size of queued responses for a channel's writability. Netty counts a file region as 0 bytes, so a
 * client that fetches and does not read would have no limit.
 */
final class ResponseSizeEstimator implements MessageSizeEstimator {
    static final ResponseSizeEstimator INSTANCE = new ResponseSizeEstimator();

    /** The size that a file region counts as: its few objects in memory. The limit is meant for their number. */
    static final int FILE_REGION_BYTES = 2 << 10;

    private ResponseSizeEstimator() {}

    @Override
    public Handle newHandle() {
        return message -> switch (message) {
            case ByteBuf bytes -> bytes.readableBytes();
            case ByteBufHolder holder -> holder.content().readableBytes();
            case FileRegion _ -> FILE_REGION_BYTES;
            default -> 0;
        };
    }
}
