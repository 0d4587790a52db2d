package io.tidemark.common.admin.registry;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.PollingPause;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Sends requests to one server of a registry, and to the next if that fails. It follows no redirects. */
public final class RegistryTransport implements RegistryExchange {

    private static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final int RESPONSE_TIMEOUT_S = 40;
    private static final int MAX_RESPONSE_BYTES = 64 << 20;
    private static final int UNAUTHORIZED = 401;
    private static final Pattern REGISTRATION = Pattern.compile("/subjects/[^/]+/versions(\\?.*)?");

    /** An election of a leader takes about two seconds at most. */
    private static final int RETRIES = 2;
    private static final int RETRY_PAUSE_MS = 1_000;

    /** The first one is in use. */
    private final List<RegistryAddress> addresses;
    private final RegistryLogin login;
    private final HttpClient http;
    private final String addressOption;
    private final String fileOption;

    /** Creates the transport. Its errors name the options that the addresses and the properties come from. */
    public RegistryTransport(List<RegistryAddress> addresses, RegistryProperties properties,
            String addressOption,
            String fileOption) {
        this.addresses = new ArrayList<>(addresses);
        this.addressOption = addressOption;
        this.fileOption = fileOption;
        login = new RegistryLogin(properties);
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT);
        if (addresses.stream().anyMatch(RegistryAddress::hasTls))
            builder.sslContext(properties.sslContext());
        http = builder.build();
    }

    /** Sends a request. A deletion that may have arrived is not repeated, since it could then delete something newer. */
    @Override
    public RegistryResponse send(String method, String path, @Nullable JsonNode body)
            throws CommandException {
        boolean isRepeatable = !method.equals("DELETE");
        int failures = 0;
        boolean mayHaveArrived = false;
        for (int retries = 0;; Collections.rotate(addresses, -1)) {
            try {
                RegistryResponse response = sendWithLogin(method, path, body);
                if (!response.isTemporary() || !isRepeatable || retries++ == RETRIES)
                    return response;
                PollingPause.ofMillis(RETRY_PAUSE_MS);
            } catch (IOException e) {
                if (!isRepeatable && !isUnsent(e))
                    throw new CommandException(unreachable(e) + "; the deletion may have taken effect", e);
                mayHaveArrived |= !isUnsent(e) && !(e instanceof SSLHandshakeException);
                if (++failures == addresses.size())
                    throw new CommandException(unreachable(e) + "; "
                            + (mayHaveArrived && isChange(method, path) ? "the change may have taken effect"
                                    : remedy(e)),
                            e);
            }
        }
    }

    /** Lookups and checks of compatibility are POST requests too. */
    private static boolean isChange(String method, String path) {
        return method.equals("PUT") || (method.equals("POST") && REGISTRATION.matcher(path).matches());
    }

    private RegistryResponse sendWithLogin(String method, String path, @Nullable JsonNode body)
            throws IOException, CommandException {
        RegistryAddress address = addresses.getFirst();
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address.url() + path))
                .header("Accept", MEDIA_TYPE).header("Content-Type", MEDIA_TYPE)
                // Without it, Confluent's registry leaves out newer fields such as the GUID.
                .header("Confluent-Accept-Unknown-Properties", "true")
                .method(method,
                        body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body.toString()));
        do {
            login.authorization(address).ifPresent(value -> request.setHeader("Authorization", value));
            HttpResponse<byte[]> response = exchange(request.build());
            if (response.statusCode() != UNAUTHORIZED)
                return RegistryResponse.of(address.toString(), response.statusCode(), response.body(),
                        response.headers().firstValue(RegistryResponse.STALE_HEADER).isPresent());
        } while (login.onChallenge(address));
        throw new CommandException("The registry at " + address + " " + refusedLogin(address));
    }

    private HttpResponse<byte[]> exchange(HttpRequest request) throws IOException, CommandException {
        // The client's own timeout ends with the response's headers.
        Future<HttpResponse<byte[]>> response = http.sendAsync(request,
                BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES));
        try {
            return response.get(RESPONSE_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (TimeoutException e) {
            response.cancel(true);
            throw new IOException("no response within " + RESPONSE_TIMEOUT_S + " s", e);
        } catch (InterruptedException e) {
            throw CommandException.interrupted(e);
        }
    }

    private String refusedLogin(RegistryAddress address) throws CommandException {
        if (!address.mayReceiveCredentials())
            return "requires a login, which would be sent unencrypted; confirm the address with "
                    + addressOption
                    + " " + address;
        return login.authorization(address).isPresent()
                ? "refused the login; check the credentials of " + fileOption
                : "requires a login; pass the credentials with " + fileOption + " FILE";
    }

    private static boolean isUnsent(IOException failure) {
        return failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException;
    }

    private String unreachable(IOException failure) {
        return "No schema registry answers at %s (%s)".formatted(
                addresses.stream().map(RegistryAddress::url).sorted().collect(Collectors.joining(",")),
                isUnsent(failure) ? "failed to connect" : failure.getMessage());
    }

    private String remedy(IOException failure) {
        if (failure instanceof SSLException)
            return "check that it uses TLS, and the stores of " + fileOption;
        return addresses.getFirst().isGuessed()
                ? "set http.listener on the nodes, or name the registry with " + addressOption
                : "check its host and port, and whether it uses http or https";
    }

    @Override
    public void close() {
        http.shutdownNow();
        login.close();
    }
}
