package io.tidemark.broker.http;

import com.google.protobuf.ByteString;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AttributeKey;
import io.tidemark.broker.authentication.ListenerAuthentication;
import io.tidemark.broker.http.CredentialCheck.Denied;
import io.tidemark.broker.http.CredentialCheck.Verified;
import io.tidemark.broker.http.PasswordGuesses.Source;
import io.tidemark.common.port.Shard;
import io.tidemark.common.sasl.LoginOrigin;
import io.tidemark.common.sasl.LoginThreads;
import io.tidemark.common.sasl.Objection;
import io.tidemark.common.sasl.SaslMechanism;
import io.tidemark.common.sasl.TokenSecret;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates requests by passwords and tokens. Each request repeats them, so verified ones are cached by their
 * salted hash, and requests with the same ones share a check. Owned by the event loop.
 */
final class HttpLogins {
    /** The most checks for one address at a time. A failed one counts until its delay has passed. */
    static final int MAX_CHECKS_PER_ADDRESS = 64;
    private static final int MAX_CACHED = 4_096;
    /** The hash of the credentials with which a connection has last logged in. */
    private static final AttributeKey<ByteString> PROVEN = AttributeKey.valueOf(HttpLogins.class.getName());

    private final HttpEnvironment node;
    private final ListenerAuthentication listener;
    private final LoginThreads pluginThreads = new LoginThreads(HttpEndpoint.NAME);
    private final Shard loop;
    private final Executor pool;
    private final long salt;
    private final PasswordGuesses guesses;
    /** The least recently used first. */
    private final SequencedMap<ByteString, Verified> cache = new LinkedHashMap<>();
    private final Map<ByteString, CompletableFuture<Verified>> checks = new HashMap<>();
    private final Map<InetAddress, Integer> checksByAddress = new HashMap<>();

    HttpLogins(HttpEnvironment node, ListenerAuthentication listener, Shard loop, Executor pool) {
        this.node = node;
        this.loop = loop;
        this.pool = pool;
        this.listener = listener;
        guesses = new PasswordGuesses(node.clock());
        salt = node.randomness().nextLong();
    }

    /** Returns the values of the header WWW-Authenticate. */
    List<String> challenges() {
        return listener.mechanisms().labels().stream()
                .map(label -> label.equals(SaslMechanism.OAUTHBEARER.label()) ? "Bearer realm=\"Tidemark\""
                        : "Basic realm=\"Tidemark\", charset=\"UTF-8\"")
                .distinct().toList();
    }

    /**
     * Returns the user of a header Authorization. Completes on the event loop, or fails with an {@link HttpRefusal}.
     *
     * @param isProven whether the client has logged in with this header before, so that it is no guess
     */
    CompletableFuture<HttpUser> authenticate(@Nullable String header, boolean isProven, Channel channel,
            Source source) {
        InetAddress client = source.address();
        if (header == null) {
            node.logRefusal(HttpEnvironment.NO_LOGIN, client, "it sent neither a password nor a token");
            return CompletableFuture.failedFuture(new HttpRefusal(HttpResponseStatus.UNAUTHORIZED,
                    "A login is required: send the password (Basic) or the token (Bearer) of a user of the cluster."));
        }
        ByteString guess = TokenSecret.digest((salt + header).getBytes(StandardCharsets.UTF_8));
        if (isProven || guess.equals(channel.attr(PROVEN).get()))
            return check(header, channel, client);
        // A proxy shares its connections, on which the proven password would be the one guess that is not refused.
        channel.attr(PROVEN).set(null);
        // Before the cache, whose answer would tell a right guess from a wrong one.
        Optional<String> user = CredentialCheck.userOf(header);
        if (user.isPresent() && !guesses.tryAdd(source, user.get(), guess)) {
            node.logRefusal(new Objection("too many attempts",
                    "it has sent too many wrong passwords, the last one for User:" + user.get(), user.get()),
                    client);
            return CompletableFuture.failedFuture(new HttpRefusal(HttpResponseStatus.TOO_MANY_REQUESTS,
                    "Too many wrong passwords for this user from this address; try again in five minutes."));
        }
        return check(header, channel, client).thenApply(verified -> {
            user.ifPresent(name -> guesses.onRight(source, name, guess));
            channel.attr(PROVEN).set(guess);
            return verified;
        });
    }

    private CompletableFuture<HttpUser> check(String header, Channel channel, InetAddress client) {
        return verify(header, channel, client)
                .thenApply(verified -> new HttpUser(channel, client, verified.user(),
                        () -> listener.isRevoked(verified.account())));
    }

    private CompletableFuture<Verified> verify(String header, Channel channel, InetAddress client) {
        // A principal builder may also use the address and the certificate.
        String scope = listener.mechanisms().hasPlugin() ? channel.id().asLongText() : "";
        ByteString key = TokenSecret.digest((salt + scope + " " + header).getBytes(StandardCharsets.UTF_8));
        Verified cached = cache.remove(key);
        if (cached != null && cached.isCurrent().getAsBoolean())
            return CompletableFuture.completedFuture(remember(key, cached));
        return checks.computeIfAbsent(key,
                _ -> new LoginAttempt(key, client, LoginOrigin.of(channel)).begin(header));
    }

    private Verified remember(ByteString key, Verified verified) {
        cache.putLast(key, verified);
        if (cache.size() > MAX_CACHED)
            cache.pollFirstEntry();
        return verified;
    }

    /** One check of credentials that are not cached. It always ends in a later task. */
    private final class LoginAttempt {
        private final ByteString key;
        private final InetAddress client;
        private final CredentialCheck credentials;
        private final CompletableFuture<Verified> outcome = new CompletableFuture<>();

        LoginAttempt(ByteString key, InetAddress client, LoginOrigin origin) {
            this.key = key;
            this.client = client;
            credentials = new CredentialCheck(listener, node.access(), node.clock(), origin);
        }

        CompletableFuture<Verified> begin(String header) {
            if (checksByAddress.merge(client, 1, Integer::sum) > MAX_CHECKS_PER_ADDRESS || !trySubmit(header))
                refuse(new Denied("overload", "too many concurrent authentications"),
                        HttpResponseStatus.TOO_MANY_REQUESTS, "Too many logins are in progress; try again.");
            return outcome;
        }

        private boolean trySubmit(String header) {
            if (listener.mechanisms().hasPlugin()) {
                LoginThreads.deliver(pluginThreads.submit(() -> credentials.check(header)), loop,
                        this::onResult,
                        objection -> refuse(new Denied(objection.kind(), objection.sentence()),
                                HttpResponseStatus.SERVICE_UNAVAILABLE,
                                "Failed to check the credentials; try again."));
                return true;
            }
            try {
                pool.execute(() -> {
                    CredentialCheck.Result result = credentials.check(header);
                    loop.dispatch(() -> onResult(result), () -> {});
                });
                return true;
            } catch (RejectedExecutionException _) {
                return false;
            }
        }

        private void onResult(CredentialCheck.Result result) {
            switch (result) {
                case Verified verified -> {
                    end();
                    outcome.complete(remember(key, verified));
                }
                case Denied denied -> refuse(denied, HttpResponseStatus.UNAUTHORIZED,
                        "The credentials are not valid; the node's log has the reason.");
            }
        }

        private void refuse(Denied denied, HttpResponseStatus status, String message) {
            node.logRefusal(new Objection(denied.kind(), denied.sentence(), denied.user()), client);
            loop.schedule(listener.failureDelayMs(), () -> {
                end();
                outcome.completeExceptionally(new HttpRefusal(status, message));
            });
        }

        private void end() {
            checks.remove(key);
            checksByAddress.computeIfPresent(client, (_, count) -> count == 1 ? null : count - 1);
        }
    }
}
