package io.tidemark.broker.net;

/** The name and version of a client library, as it announces itself (KIP-511). */
public record ClientSoftware(String name, String version) {
    /** The software of a client that has not announced itself. */
    public static final ClientSoftware UNKNOWN = new ClientSoftware("unknown", "unknown");
}
