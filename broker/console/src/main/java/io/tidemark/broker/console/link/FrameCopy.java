package io.tidemark.broker.console.link;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.network.TransferableChannel;

/** Collects the bytes of a client's request, which it can only write to a channel. */
record FrameCopy(ByteBuffer frame) implements TransferableChannel {
    static ByteBuffer of(Send request) {
        FrameCopy copy = new FrameCopy(ByteBuffer.allocate(Math.toIntExact(request.size())));
        try {
            request.writeTo(copy);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return copy.frame.flip();
    }

    @Override
    public int write(ByteBuffer source) {
        int bytes = source.remaining();
        frame.put(source);
        return bytes;
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) {
        return Arrays.stream(sources, offset, offset + length).mapToLong(this::write).sum();
    }

    @Override
    public long write(ByteBuffer[] sources) {
        return write(sources, 0, sources.length);
    }

    @Override
    public long transferFrom(FileChannel file, long position, long count) {
        throw new UnsupportedOperationException("clients send no files");
    }

    @Override
    public boolean hasPendingWrites() {
        return false;
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void close() {}
}
