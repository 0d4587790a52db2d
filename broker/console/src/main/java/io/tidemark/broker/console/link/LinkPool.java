package io.tidemark.broker.console.link;

import io.tidemark.broker.console.link.DelegatedLink.Borrower;
import io.tidemark.broker.console.link.DelegatedLink.LinkKey;
import io.tidemark.broker.http.LinkEnvironment;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.EventLoopShard;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import org.apache.kafka.common.network.ChannelState;

/** Keeps idle links for a while, so that a page does not pay for TLS and a login with each broker. Owned by the event loop. */
final class LinkPool {
    private static final int MAX_IDLE_LINKS = 256;
    private static final int MAX_IDLE_MS = 30_000;

    private final EventLoopShard loop;
    private final LinkEnvironment node;
    /** The least recently used first, each with the timer that closes it. */
    private final SequencedMap<DelegatedLink, Shard.Timer> idle = new LinkedHashMap<>();

    LinkPool(EventLoopShard loop, LinkEnvironment node) {
        this.loop = loop;
        this.node = node;
    }

    /** Runs a task on the event loop, unless the node is stopping. Safe on any thread. */
    void execute(Runnable task) {
        loop.dispatch(task, () -> {});
    }

    DelegatedLink borrow(LinkKey key, Borrower borrower) {
        Optional<DelegatedLink> found = idle.reversed().keySet().stream()
                .filter(each -> each.key().equals(key) && each.isReusable()).findFirst();
        found.ifPresent(link -> remove(link).lendTo(borrower));
        return found.orElseGet(() -> new DelegatedLink(loop, node, key, borrower));
    }

    void giveBack(DelegatedLink link) {
        link.takeBack();
        if (!link.isReusable()) {
            link.end(ChannelState.LOCAL_CLOSE);
            return;
        }
        idle.put(link, loop.schedule(MAX_IDLE_MS, () -> remove(link).end(ChannelState.EXPIRED)));
        if (idle.size() > MAX_IDLE_LINKS)
            remove(idle.sequencedKeySet().getFirst()).end(ChannelState.EXPIRED);
    }

    private DelegatedLink remove(DelegatedLink link) {
        Objects.requireNonNull(idle.remove(link)).cancel();
        return link;
    }
}
