package io.tidemark.common.config.key;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses a list of {@code HOST:COUNT}, separated by commas; an IPv6 address may be in brackets. */
public final class HostCounts {
    private static final Pattern ONLY_DIGITS = Pattern.compile("[\\d.]+");
    private static final Pattern NAME = Pattern.compile("[\\w.-]+");
    private static final int IPV4_PARTS = 4;

    private HostCounts() {}

    /** The counts by host name, not resolved; empty where the text is malformed. */
    public static Optional<Map<String, Integer>> parse(String text) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (String item : text.split(",")) {
            if (item.isBlank())
                continue;
            int colon = item.lastIndexOf(':');
            String host = item.substring(0, Math.max(colon, 0)).strip();
            if (host.isEmpty() || !isCount(item.substring(colon + 1).strip()))
                return Optional.empty();
            counts.put(host, Integer.parseInt(item.substring(colon + 1).strip()));
        }
        return Optional.of(counts);
    }

    /** Returns whether a text can be one address or the name of one host, unlike a range or a part of an address. */
    public static boolean isHost(String text) {
        if (text.indexOf(':') < 0 && !ONLY_DIGITS.matcher(text).matches())
            return NAME.matcher(text).matches();
        try {
            return InetAddress.ofLiteral(text) instanceof Inet6Address
                    || text.split("\\.").length == IPV4_PARTS;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static boolean isCount(String text) {
        try {
            return Integer.parseInt(text) >= 0;
        } catch (NumberFormatException notANumber) {
            return false;
        }
    }
}
