package io.tidemark.cli.verify.workload;

import org.apache.kafka.clients.consumer.GroupProtocol;

/** What the clients of a process do. */
public enum ClientWorkload {
    /** Sends records without idempotence. */
    PLAIN,
    /** Sends records with idempotence. */
    IDEMPOTENT,
    /** Sends, reads and commits offsets in transactions. */
    TRANSACTIONS,
    /** Reads partitions that the client chooses. */
    ASSIGN,
    /** Reads as the member of a group. */
    SUBSCRIBE,
    /** Creates, changes and deletes topics of its own, and sends records to them. */
    TOPICS,
    /** Reads as the member of a group with the protocol of KIP-848. */
    CONSUMER,
    /** Reads as the member of a share group, and accepts or releases each record. */
    SHARE,
    /** Sends records with idempotence to compacted topics. */
    COMPACTED;

    private static final double SEND_RATE = 50;
    private static final double READ_RATE = 2_000;

    /** Records per second of a client, unless the operator says otherwise. Readers must keep up with all writers. */
    public double defaultRate() {
        return switch (this) {
            case PLAIN, IDEMPOTENT, TRANSACTIONS, TOPICS, COMPACTED -> SEND_RATE;
            case ASSIGN, SUBSCRIBE, CONSUMER, SHARE -> READ_RATE;
        };
    }

    ClientSession session(SessionContext context) {
        return switch (this) {
            case PLAIN -> new SendSession(context, SendSession.Mode.PLAIN);
            case IDEMPOTENT -> new SendSession(context, SendSession.Mode.IDEMPOTENT);
            case COMPACTED -> new SendSession(context, SendSession.Mode.COMPACTED);
            case TRANSACTIONS -> new TransactionSession(context);
            case ASSIGN -> new AssignedReadSession(context);
            case SUBSCRIBE -> new GroupReadSession(context, GroupProtocol.CLASSIC);
            case CONSUMER -> new GroupReadSession(context, GroupProtocol.CONSUMER);
            case SHARE -> new ShareReadSession(context);
            case TOPICS -> new TopicSession(context);
        };
    }
}
