package io.tidemark.broker.mirror.client;

/** Where a broker of the source listens. */
public record SourceAddress(String host, int port) {
    private static final int MAX_PORT = 65_535;

    /** Parses a bootstrap server, which the controllers have validated. */
    public static SourceAddress parse(String hostAndPort) {
        int colon = hostAndPort.lastIndexOf(':');
        return new SourceAddress(hostAndPort.substring(0, colon).replace("[", "").replace("]", ""),
                Integer.parseInt(hostAndPort.substring(colon + 1)));
    }

    public boolean isValid() {
        return !host.isEmpty() && port > 0 && port <= MAX_PORT;
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
