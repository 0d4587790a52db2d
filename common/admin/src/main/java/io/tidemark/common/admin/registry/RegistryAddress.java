package io.tidemark.common.admin.registry;

import io.tidemark.common.admin.CommandException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One server of a registry.
 *
 * @param url without a login, and without a slash at its end
 * @param userInfo the {@code USER:PASSWORD} that the URL had
 * @param isGuessed whether it was derived from a bootstrap server, so that another program may have the port
 */
record RegistryAddress(String url, @Nullable String userInfo, boolean isGuessed) {

    private static final int DEFAULT_PORT = 8081;
    private static final int MAX_PORT = 65_535;

    /** Parses URLs that are separated by commas. Errors do not repeat them, since they may contain a password. */
    static List<RegistryAddress> parseAll(String urls, boolean isGuessed) throws CommandException {
        List<RegistryAddress> addresses = new ArrayList<>();
        for (String each : urls.split(",", -1))
            addresses.add(parse(each.strip(), isGuessed).orElseThrow(() -> new CommandException(
                    "The address of a registry must be a URL such as http://HOST:8081 or https://HOST:8081, "
                            + "with only letters, digits, dots and hyphens in the name of its host")));
        return addresses;
    }

    private static Optional<RegistryAddress> parse(String text, boolean isGuessed) {
        try {
            URI uri = new URI(text);
            String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
            if (!scheme.matches("https?") || uri.getHost() == null || uri.getPort() > MAX_PORT)
                return Optional.empty();
            String url = scheme + "://" + uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort())
                    + uri.getRawPath().replaceFirst("/+$", "");
            return Optional.of(new RegistryAddress(url, uri.getUserInfo(), isGuessed));
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }

    /** Returns the usual port on the host of each bootstrap server. */
    static List<RegistryAddress> guess(String bootstrapServers, boolean hasTls) throws CommandException {
        return parseAll(Arrays.stream(bootstrapServers.split(","))
                .map(each -> each.strip().replaceAll("^\\w+://|:\\d+$", "")).distinct()
                .map(host -> (hasTls ? "https://" : "http://") + host + ":" + DEFAULT_PORT)
                .collect(Collectors.joining(",")), true);
    }

    boolean hasTls() {
        return url.startsWith("https:");
    }

    boolean mayReceiveCredentials() {
        return hasTls() || !isGuessed;
    }

    /** Omits the login. */
    @Override
    public String toString() {
        return url;
    }
}
