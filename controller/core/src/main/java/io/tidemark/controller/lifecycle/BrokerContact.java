package io.tidemark.controller.lifecycle;

/**
 * The last contact of a broker with the active controller.
 *
 * @param brokerId the broker
 * @param brokerEpoch the epoch of its registration
 * @param endOffset the end offset of its image, from its last heartbeat; -1 before the first one
 * @param silentMs milliseconds since the last contact, or since the session began if there was none
 */
public record BrokerContact(int brokerId, long brokerEpoch, long endOffset, long silentMs) {}
