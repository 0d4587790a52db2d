package io.tidemark.broker.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.tidemark.broker.authentication.ListenerAuthentication;
import io.tidemark.broker.http.PasswordGuesses.Source;
import io.tidemark.broker.net.security.ClientAudit;
import io.tidemark.broker.net.security.TlsFailure;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.port.Shard;
import io.tidemark.common.sasl.LoginOrigin;
import io.tidemark.common.sasl.LoginThreads;
import io.tidemark.common.sasl.PrincipalPlugin;
import io.tidemark.common.tls.ListenerTls;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.jspecify.annotations.Nullable;

/** Encrypts connections and identifies their clients, as the endpoint's Kafka listener does. Owned by the event loop. */
final class HttpSecurity {
    private static final String NO_CERTIFICATE = "client certificates are required; begin http.listener with https://";

    private final HttpEnvironment node;
    private final HttpEndpoint endpoint;
    private final Executor pool;
    private final @Nullable HttpLogins logins;
    private final DefaultKafkaPrincipalBuilder principals;

    /** @param pool runs handshakes and the checks of credentials */
    HttpSecurity(HttpEnvironment node, HttpEndpoint endpoint, Shard loop, Executor pool) {
        this.node = node;
        this.endpoint = endpoint;
        this.pool = pool;
        String listener = endpoint.securedAs().name();
        ListenerAuthentication sasl = node.security().authentication().of(listener);
        logins = sasl == null ? null : new HttpLogins(node, sasl, loop, pool);
        principals = new DefaultKafkaPrincipalBuilder(null, SslPrincipalMapper
                .fromRules(node.config().forListener(listener, SecurityKeys.SSL_PRINCIPAL_MAPPING_RULES)));
    }

    /** Adds TLS to a new connection, if the endpoint has it. */
    void encrypt(Channel channel, InetAddress client) {
        if (!endpoint.hasTls())
            return;
        SslHandler tls = Objects.requireNonNull(node.security().tls().of(HttpEndpoint.NAME))
                .newServerHandler(channel, pool);
        tls.handshakeFuture().addListener(handshake -> {
            if (!handshake.isSuccess())
                logFailure(handshake.cause(), client);
        });
        channel.pipeline().addLast(tls);
    }

    private void logFailure(Throwable cause, InetAddress client) {
        TlsFailure failure = cause instanceof NotSslRecordException
                ? new TlsFailure("the peer does not use TLS", "begin its URL with https://")
                : TlsFailure.of(cause);
        if (!failure.equals(TlsFailure.CLOSED))
            node.logRefusal(failure.cause(), client, failure.sentence());
    }

    /** Returns who has sent a request. Completes on the event loop, or fails with an {@link HttpRefusal}. */
    CompletableFuture<HttpUser> authenticate(@Nullable String header, boolean isProven, Channel channel,
            Source source) {
        InetAddress client = source.address();
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null && requiresCertificate())
            return forbid(client, NO_CERTIFICATE);
        if (logins != null)
            return logins.authenticate(header, isProven, channel, source);
        return withoutLogin(tls, channel, client)
                .thenApply(principal -> HttpUser.withoutAccount(channel, client, principal));
    }

    /** Returns who has signed a body. Completes on the event loop, or fails with an {@link HttpRefusal}. */
    CompletableFuture<HttpUser> authenticate(BodySignature signature, byte[] body, Channel channel,
            InetAddress client) {
        if (channel.pipeline().get(SslHandler.class) == null && requiresCertificate())
            return forbid(client, NO_CERTIFICATE);
        try {
            return CompletableFuture.supplyAsync(() -> signature.matches(body), pool)
                    .thenComposeAsync(isRight -> {
                        if (isRight)
                            return CompletableFuture
                                    .completedFuture(
                                            HttpUser.withoutAccount(channel, client, signature.user()));
                        node.logRefusal("wrong signature", client,
                                "the signature of its request as " + signature.user() + " matches no secret");
                        return CompletableFuture.failedFuture(new HttpRefusal(HttpResponseStatus.UNAUTHORIZED,
                                "The signature does not match the body; check the secret."));
                    }, channel.eventLoop());
        } catch (RejectedExecutionException _) {
            return CompletableFuture.failedFuture(new HttpRefusal(HttpResponseStatus.TOO_MANY_REQUESTS,
                    "Too many logins are in progress; try again."));
        }
    }

    private CompletableFuture<KafkaPrincipal> withoutLogin(@Nullable SslHandler tls, Channel channel,
            InetAddress client) {
        Optional<PrincipalPlugin> plugin = node.security().authentication()
                .principalPlugin(endpoint.securedAs().name());
        if (plugin.isPresent())
            return identify(plugin.get(), channel, client);
        if (tls == null || endpoint.securedAs().protocol() != SecurityProtocol.SSL)
            return CompletableFuture.completedFuture(KafkaPrincipal.ANONYMOUS);
        try {
            return CompletableFuture.completedFuture(principals
                    .build(new SslAuthenticationContext(tls.engine().getSession(), client,
                            HttpEndpoint.NAME)));
        } catch (KafkaException _) {
            return forbid(client,
                    "no rule matches the client's certificate; correct ssl.principal.mapping.rules");
        }
    }

    private CompletableFuture<KafkaPrincipal> identify(PrincipalPlugin plugin, Channel channel,
            InetAddress client) {
        // The builder sees a certificate only if the Kafka listener would have checked it.
        LoginOrigin origin = endpoint.securedAs().protocol() == SecurityProtocol.SSL ? LoginOrigin.of(channel)
                : new LoginOrigin(client, Optional.empty());
        CompletableFuture<KafkaPrincipal> principal = new CompletableFuture<>();
        LoginThreads.deliver(plugin.identify(origin), channel.eventLoop(), principal::complete, objection -> {
            node.logRefusal(objection.kind(), client, objection.sentence());
            principal.completeExceptionally(new HttpRefusal(HttpResponseStatus.FORBIDDEN,
                    "Failed to authenticate; the node's log has the reason."));
        });
        return principal;
    }

    /** The start has checked only the file, and {@code ssl.client.auth} can change at run time. */
    private boolean requiresCertificate() {
        ListenerTls tls = node.security().tls().of(endpoint.securedAs().name());
        return tls != null && tls.requiresCertificate();
    }

    private <T> CompletableFuture<T> forbid(InetAddress client, String reason) {
        node.logRefusal(reason, client, reason);
        return CompletableFuture
                .failedFuture(new HttpRefusal(HttpResponseStatus.FORBIDDEN,
                        "Failed to authenticate: " + reason + "."));
    }

    void onLogin(KafkaPrincipal user, InetAddress client) {
        node.security().audit().onLogin(user, client, ClientAudit.HTTP_LOGIN);
    }

    /** Returns the values of the header WWW-Authenticate. */
    List<String> challenges() {
        return logins == null ? List.of() : logins.challenges();
    }
}
