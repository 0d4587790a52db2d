package io.tidemark.broker.console.login;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.console.web.Href;
import io.tidemark.common.admin.registry.RestJson;
import io.tidemark.common.port.Clock;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Gets an access token by an authorization code with PKCE, or by a refresh token (RFC 6749, 7636). The browser keeps the
 * verifier meanwhile.
 */
public final class OidcFlow {
    private static final int MAX_EXCHANGES = 32;
    private static final int MAX_RESPONSE_BYTES = 64 << 10;
    private static final int TIMEOUT_S = 10;
    private static final int RENEWAL_MARGIN_MS = 30_000;
    static final String BEARER = "Bearer ";

    /** Thrown if the provider has refused a grant, so that sending it again is of no use (RFC 6749, 5.2). */
    static final class GrantRefusal extends IOException {
        private static final long serialVersionUID = 1L;

        GrantRefusal(String message) {
            super(message);
        }
    }

    private final OidcProvider provider;
    private final Clock clock;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private int exchanges;

    public OidcFlow(OidcProvider provider, Clock clock) {
        this.clock = clock;
        this.provider = provider;
    }

    String consoleUrl() {
        return provider.consoleUrl();
    }

    boolean isBehindTls() {
        return provider.consoleUrl().startsWith("https:");
    }

    /** Returns the challenge of a verifier. It is also the state, which ties the provider's answer to the browser. */
    static String challenge(String verifier) {
        return Base64.getUrlEncoder().withoutPadding()
                .encodeToString(SessionStore.hash(verifier).toByteArray());
    }

    String authorizationUrl(String verifier) {
        return provider.authorizationUrl() + (provider.authorizationUrl().contains("?") ? "&" : "?")
                + parameters().with("response_type", "code").with("scope", provider.scope())
                        .with("state", challenge(verifier))
                        .with("code_challenge", challenge(verifier)).with("code_challenge_method", "S256")
                        .query();
    }

    private Href parameters() {
        return Href.to("").with("client_id", provider.clientId()).with("redirect_uri",
                provider.redirectUri());
    }

    /** Returns the tokens for a code. Called, and completes, on the event loop. */
    CompletableFuture<SessionSecrets> redeem(String code, String verifier, Executor loop) {
        return exchange(parameters().with("grant_type", "authorization_code").with("code", code)
                .with("code_verifier", verifier), "", loop);
    }

    /** The same for a refresh token, which stays in use unless the provider sends another. */
    CompletableFuture<SessionSecrets> refresh(String refreshToken, Executor loop) {
        return exchange(parameters().without("redirect_uri").with("grant_type", "refresh_token")
                .with("refresh_token", refreshToken), refreshToken, loop);
    }

    private CompletableFuture<SessionSecrets> exchange(Href form, String refreshToken, Executor loop) {
        if (exchanges == MAX_EXCHANGES)
            return CompletableFuture.failedFuture(new IOException("too many logins are in progress"));
        var response = http.sendAsync(tokenRequest(form),
                BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES));
        exchanges++;
        return response.thenApply(each -> secrets(each, refreshToken)).orTimeout(TIMEOUT_S, TimeUnit.SECONDS)
                .whenCompleteAsync((_, _) -> {
                    response.cancel(true);
                    exchanges--;
                }, loop);
    }

    private HttpRequest tokenRequest(Href form) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(provider.tokenUrl()))
                .headers("Content-Type", "application/x-www-form-urlencoded", "Accept", "application/json");
        if (provider.clientSecret().isPresent()) {
            request.header("Authorization", basic(Href.encode(provider.clientId()),
                    Href.encode(provider.clientSecret().get().reveal())));
            // Some providers refuse it as a second method of authentication (RFC 6749, 2.3).
            form = form.without("client_id");
        }
        return request.POST(HttpRequest.BodyPublishers.ofString(form.query())).build();
    }

    /** Describes why a stage after {@link #redeem} or {@link #refresh} has failed. */
    static String reason(Throwable failure) {
        return switch (Objects.requireNonNullElse(failure.getCause(), failure)) {
            case ConnectException _ -> "this node cannot connect to it";
            case TimeoutException _ -> "it has not answered within " + TIMEOUT_S + " s";
            case Throwable other -> Objects.requireNonNullElseGet(other.getMessage(), other::toString);
        };
    }

    private SessionSecrets secrets(HttpResponse<byte[]> response, String refreshToken) {
        JsonNode body;
        try {
            body = RestJson.parse(response.body());
        } catch (IOException notJson) {
            body = RestJson.object();
        }
        int status = response.statusCode();
        if (status != 200 || !body.path("access_token").isTextual()) {
            String message = "HTTP status " + status + " " + body.path("error").asText() + " "
                    + body.path("error_description").asText();
            throw new CompletionException(status == 400 || status == 401 || status == 403
                    ? new GrantRefusal(message) : new IOException(message));
        }
        long validMs = Math.min(TimeUnit.SECONDS.toMillis(body.path("expires_in").asLong()),
                SessionStore.LIFETIME_MS);
        String next = body.path("refresh_token").asText("");
        return new SessionSecrets(BEARER + body.path("access_token").asText(),
                next.isEmpty() ? refreshToken : next, validMs <= 0 ? SessionSecrets.NEVER
                        : clock.monotonicMs() + validMs - Math.min(RENEWAL_MARGIN_MS, validMs / 2));
    }

    static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder()
                .encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    void close() {
        http.shutdownNow();
    }
}
