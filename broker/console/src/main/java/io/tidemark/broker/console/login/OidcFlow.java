package io.tidemark.broker.console.login;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.console.web.Href;
import io.tidemark.cli.registry.RestJson;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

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
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(provider.tokenUrl()))
                .headers("Content-Type", "application/x-www-form-urlencoded", "Accept", "application/json")
                .POST(HttpRequest.BodyPublishers
                        .ofString(parameters().with("grant_type", "authorization_code").with("code", code)
                                .with("code_verifier", verifier).query()));
        provider.clientSecret().ifPresent(secret -> request.header("Authorization",
                basic(Href.encode(provider.clientId()), Href.encode(secret.reveal()))));
        var response = http.sendAsync(request.build(),
                BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES));
        exchanges++;
        return response.thenApply(OidcFlow::accessToken).orTimeout(TIMEOUT_S, TimeUnit.SECONDS)
                .whenCompleteAsync((_, _) -> {
                    response.cancel(true);
                    exchanges--;
                }, loop);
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
                    "HTTP status " + response.statusCode() + " " + body.path("error").asText()));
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
