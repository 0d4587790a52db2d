package io.tidemark.broker.group.state;

/** The protocol of a group. */
public enum GroupKind {
    /** JoinGroup and SyncGroup; also that of a group that only has offsets. */
    CLASSIC("classic"),
    /** KIP-848. */
    CONSUMER("consumer"),
    /** KIP-932. */
    SHARE("share"),
    /** Applications of Kafka Streams (KIP-1071). */
    STREAMS("streams");

    private final String label;

    GroupKind(String label) {
        this.label = label;
    }

    /** Returns the name in requests, and that Kafka's tools show. */
    public String label() {
        return label;
    }
}
