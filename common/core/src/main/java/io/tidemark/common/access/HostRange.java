package io.tidemark.common.access;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * The hosts of an ACL: all, one address, or a range in CIDR notation such as {@code 10.1.0.0/16}. A text that is none
 * of these, such as a host's name, matches no host. Immutable.
 */
final class HostRange {
    static final String ALL = "*";

    private static final int BITS_IN_BYTE = 8;
    private static final int IPV4_BYTES = 4;
    private static final byte[] NO_ADDRESS = {};
    /** Excludes short forms such as {@code 10.1}, which Java takes for 10.0.0.1. */
    private static final Pattern IPV4 = Pattern.compile("\\d+\\.\\d+\\.\\d+\\.\\d+");

    private final byte[] network;
    private final int prefixLength;

    private HostRange(byte[] network, int prefixLength) {
        this.network = network;
        this.prefixLength = prefixLength;
    }

    /** Parses an address or a range; never resolves a name. */
    static HostRange of(String text) {
        int slash = text.indexOf('/');
        byte[] address = address(slash < 0 ? text : text.substring(0, slash));
        int bits = address.length * BITS_IN_BYTE;
        int prefixLength = slash < 0 ? bits : prefixLength(text.substring(slash + 1));
        return address.length == 0 || prefixLength < 0 || prefixLength > bits ? new HostRange(NO_ADDRESS, 0)
                : new HostRange(address, prefixLength);
    }

    /**
     * Returns whether clients can connect from the hosts of a text. A range of IPv4 addresses in the notation of IPv6 is
     * invalid, as in Kafka, since its length would count other bits.
     */
    static boolean isValid(String text) {
        if (text.equals(ALL))
            return true;
        byte[] network = of(text).network;
        if (text.indexOf('/') >= 0)
            return network.length > 0 && (network.length > IPV4_BYTES || text.indexOf(':') < 0);
        // No client has the address 0.0.0.0 or ::, which a listener uses for all hosts.
        return !Arrays.equals(network, new byte[network.length]);
    }

    private static byte[] address(String text) {
        if (text.indexOf(':') < 0 && !IPV4.matcher(text).matches())
            return NO_ADDRESS;
        try {
            return InetAddress.ofLiteral(text).getAddress();
        } catch (IllegalArgumentException _) {
            return NO_ADDRESS;
        }
    }

    private static int prefixLength(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException _) {
            return -1;
        }
    }

    boolean contains(InetAddress host) {
        byte[] address = host.getAddress();
        if (address.length != network.length)
            return false;
        int whole = prefixLength / BITS_IN_BYTE;
        for (int i = 0; i < whole; i++) {
            if (address[i] != network[i])
                return false;
        }
        int rest = prefixLength % BITS_IN_BYTE;
        return rest == 0 || ((address[whole] ^ network[whole]) & 0xFF) >>> (BITS_IN_BYTE - rest) == 0;
    }
}
