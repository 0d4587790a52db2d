package io.tidemark.broker.net.admission;

import io.netty.channel.Channel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Closes refused connections after a delay, so that their clients do not connect again at once. Safe on any thread. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed close closes the channel.
public final class RefusedChannels {
    /** The most that are open at the same time; further ones are closed at once. */
    static final int MAX_OPEN = 1_000;

    private final AtomicInteger open = new AtomicInteger();

    /** Closes a new channel, without reading from it. */
    public void closeAfter(long delayMs, Channel channel) {
        channel.config().setAutoRead(false);
        channel.closeFuture().addListener(_ -> open.decrementAndGet());
        if (open.incrementAndGet() > MAX_OPEN)
            channel.close();
        else
            channel.eventLoop().schedule(() -> channel.close(), delayMs, TimeUnit.MILLISECONDS);
    }
}
