package io.tidemark.replication.request;

/**
 * The rack and listener that a consumer reads from (KIP-392).
 *
 * @param rack its {@code client.rack}; empty if it sent none, or if consumers are not to be redirected to followers
 * @param listener the listener it is connected to, through which it would have to reach another broker
 */
public record ConsumerLocation(String rack, String listener) {
    public static final ConsumerLocation UNKNOWN = new ConsumerLocation("", "");
}
