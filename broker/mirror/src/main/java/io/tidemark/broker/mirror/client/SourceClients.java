package io.tidemark.broker.mirror.client;

import io.tidemark.broker.mirror.port.SourceConnector;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.LinkSecurity;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import io.tidemark.common.sasl.NodeLogin;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.EventLoopShard;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Opens connections to sources. A mirror's credentials are loaded once for each version of its settings. Thread-safe. */
public final class SourceClients implements SourceConnector, AutoCloseable {
    private static final int CONNECT_TIMEOUT_MS = 10_000;
    private static final int THREADS = 8;
    private static final int MAX_WAITING_TASKS = 10_000;

    /** How long the failure to load credentials is kept, which spares the token endpoint or the KDC. */
    private static final int RELOAD_AFTER_MS = 3_000;

    private record Key(String mirror, List<ConfigEntry> settings) {
        static Key of(MirrorChanged mirror) {
            return new Key(mirror.getName(), mirror.getClientConfigsList());
        }
    }

    private record Credentials(LinkSecurity security, Optional<NodeLogin> login) {}

    /** For credentials, name lookups and handshakes; not the node's pools, which a source must not occupy. */
    private final Executor pool;
    private final Map<Key, CompletableFuture<Credentials>> credentials = new ConcurrentHashMap<>();

    public SourceClients(FaultHandler faults) {
        this(new BoundedPool("mirror-connect", THREADS, MAX_WAITING_TASKS, faults));
    }

    private SourceClients(Executor pool) {
        this.pool = pool;
    }

    /** Returns why a mirror cannot have its client settings; empty if it can. Does not block. */
    public static Optional<String> validate(MirrorChanged mirror) {
        try {
            var _ = new SourceSettings(mirror);
            return Optional.empty();
        } catch (InvalidConfigurationException refused) {
            return Optional.ofNullable(refused.getMessage());
        }
    }

    /** Returns clients with credentials of their own, for a definition that is not stored. The caller closes them. */
    public SourceClients temporary() {
        return new SourceClients(pool);
    }

    @Override
    public RequestLink open(Shard shard, MirrorChanged mirror, String host, int port,
            BrokerLink.Listener listener) {
        DeferredLink link = new DeferredLink();
        Key key = Key.of(mirror);
        CompletableFuture<Credentials> loading = credentials.computeIfAbsent(key,
                _ -> CompletableFuture.completedFuture(mirror).thenApplyAsync(this::load, pool));
        var _ = loading.whenComplete((loaded, failure) -> shard.execute(() -> {
            if (failure != null)
                shard.schedule(RELOAD_AFTER_MS, () -> credentials.remove(key, loading));
            if (link.isClosed)
                return;
            if (failure != null)
                listener.onClosed("the mirror's credentials cannot be loaded: "
                        + Objects.requireNonNullElse(failure.getCause(), failure).getMessage());
            else
                link.opened = BrokerLink.open((EventLoopShard) shard, pool, loaded.security(), host, port,
                        CONNECT_TIMEOUT_MS, listener);
        }));
        return link;
    }

    private Credentials load(MirrorChanged mirror) {
        SourceSettings settings = new SourceSettings(mirror);
        LinkSecurity.Encryption tls = settings.loadEncryption();
        try {
            NodeLogin login = settings.loadLogin();
            return new Credentials(LinkSecurity.ofMirror(mirror.getName(), tls, login, pool),
                    Optional.ofNullable(login));
        } catch (LoginException e) {
            throw new CompletionException(e);
        }
    }

    /** Releases the credentials of all other definitions, which ends the renewal of their tokens. Does not block. */
    public void retain(Collection<MirrorChanged> mirrors) {
        Set<Key> current = mirrors.stream().map(Key::of).collect(Collectors.toSet());
        credentials.forEach((key, loading) -> {
            if (!current.contains(key) && credentials.remove(key, loading)) {
                var _ = loading.thenAcceptAsync(loaded -> loaded.login().ifPresent(NodeLogin::close), pool);
            }
        });
    }

    @Override
    public void close() {
        retain(List.of());
    }

    /** A link that is opened once the credentials are loaded. Owned by its shard. */
    private static final class DeferredLink implements RequestLink {
        private @Nullable RequestLink opened;
        private boolean isClosed;

        @Override
        public boolean isConnected() {
            return opened != null && opened.isConnected();
        }

        @Override
        public boolean canSend() {
            return opened != null && opened.canSend();
        }

        @Override
        public void send(short version, ApiMessage request, Consumer<ApiMessage> response) {
            Objects.requireNonNull(opened).send(version, request, response);
        }

        @Override
        public void close() {
            isClosed = true;
            if (opened != null)
                opened.close();
        }
    }
}
