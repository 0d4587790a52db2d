package io.tidemark.broker.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.broker.access.Authorization;
import io.tidemark.broker.http.PasswordGuesses.Source;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The ways to authenticate the client of one request. Credentials have the form of a header Authorization. Used on the
 * event loop, where each result completes; {@link HttpRefusal#of} tells why one has failed.
 */
public final class RequestLogin {
    private final HttpSecurity security;
    private final Authorization authorization;
    private final Channel channel;
    private final Source source;
    private final @Nullable String header;

    RequestLogin(HttpSecurity security, Authorization authorization, Channel channel, Source source,
            @Nullable String header) {
        this.security = security;
        this.authorization = authorization;
        this.channel = channel;
        this.source = source;
        this.header = header;
    }

    /** Whether the listener requires a password or a token, and the request has none. */
    public boolean lacksCredentials() {
        return header == null && !security.challenges().isEmpty();
    }

    public boolean takesPasswords() {
        return security.challenges().stream().anyMatch(each -> each.startsWith("Basic"));
    }

    /** Authenticates by the request's own header or certificate. */
    public CompletableFuture<HttpCaller> byRequest() {
        return authenticate(header, false);
    }

    public CompletableFuture<HttpCaller> by(String credentials) {
        return authenticate(credentials, false);
    }

    /** Checks that the credentials of a session are still valid. The limit on wrong passwords does not apply. */
    public CompletableFuture<HttpCaller> again(String credentials) {
        return authenticate(credentials, true);
    }

    CompletableFuture<HttpCaller> bySignature(BodySignature signature, byte[] body) {
        return attach(security.authenticate(signature, body, channel, source.address()));
    }

    private CompletableFuture<HttpCaller> authenticate(@Nullable String credentials, boolean isProven) {
        return attach(security.authenticate(credentials, isProven, channel, source));
    }

    private CompletableFuture<HttpCaller> attach(CompletableFuture<HttpUser> login) {
        return login.thenCompose(user -> {
            if (!user.tryAttach())
                return CompletableFuture.failedFuture(
                        new HttpRefusal(HttpResponseStatus.UNAUTHORIZED, "The user has been removed."));
            security.onLogin(user.principal(), source.address());
            return CompletableFuture
                    .completedFuture(new AuthorizedCaller(user.principal(), source.address(), authorization));
        });
    }

    public Executor loop() {
        return channel.eventLoop();
    }
}
