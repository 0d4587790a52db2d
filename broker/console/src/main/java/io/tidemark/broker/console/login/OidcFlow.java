package io.tidemark.broker.console.login;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.console.web.Href;
import io.tidemark.cli.registry.RestJson;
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

/** Gets an access token by an authorization code with PKCE (RFC 6749, 7636). The browser keeps the verifier meanwhile. */
public final class OidcFlow {
    private static final int MAX_EXCHANGES = 32;
    private static final int MAX_RESPONSE_BYTES = 64 << 10;
    private static final int TIMEOUT_S = 10;

    private final OidcProvider provider;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private int exchanges;

    public OidcFlow(OidcProvider provider) {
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

    /** Returns the access token for a code. Called, and completes, on the event loop. */
    CompletableFuture<String> redeem(String code, String verifier, Executor loop) {
        if (exchanges == MAX_EXCHANGES)
            return CompletableFuture.failedFuture(new IOException("too many logins are in progress"));
        var response = http.sendAsync(tokenRequest(code, verifier),
                BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES));
        exchanges++;
        return response.thenApply(OidcFlow::accessToken).orTimeout(TIMEOUT_S, TimeUnit.SECONDS)
                .whenCompleteAsync((_, _) -> {
                    response.cancel(true);
                    exchanges--;
                }, loop);
    }

    private HttpRequest tokenRequest(String code, String verifier) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(provider.tokenUrl()))
                .headers("Content-Type", "application/x-www-form-urlencoded", "Accept", "application/json");
        Href form = parameters().with("grant_type", "authorization_code").with("code", code)
                .with("code_verifier", verifier);
        if (provider.clientSecret().isPresent()) {
            request.header("Authorization", basic(Href.encode(provider.clientId()),
                    Href.encode(provider.clientSecret().get().reveal())));
            // Some providers refuse it as a second method of authentication (RFC 6749, 2.3).
            form = form.without("client_id");
        }
        return request.POST(HttpRequest.BodyPublishers.ofString(form.query())).build();
    }

    /** Describes why a stage after {@link #redeem} has failed. */
    static String reason(Throwable failure) {
        return switch (Objects.requireNonNullElse(failure.getCause(), failure)) {
            case ConnectException _ -> "this node cannot connect to it";
            case TimeoutException _ -> "it has not answered within " + TIMEOUT_S + " s";
            case Throwable other -> Objects.requireNonNullElseGet(other.getMessage(), other::toString);
        };
    }

    private static String accessToken(HttpResponse<byte[]> response) {
        JsonNode body;
        try {
            body = RestJson.parse(response.body());
        } catch (IOException notJson) {
            body = RestJson.object();
        }
        if (response.statusCode() != 200 || !body.path("access_token").isTextual())
            throw new CompletionException(new IOException(
                    "HTTP status " + response.statusCode() + " " + body.path("error").asText() + " "
                            + body.path("error_description").asText()));
        return body.path("access_token").asText();
    }

    static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder()
                .encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    void close() {
        http.shutdownNow();
    }
}
