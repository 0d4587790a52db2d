package io.tidemark.cli.verify.workload;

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
    TOPICS;

    private static final double SEND_RATE = 50;
    private static final double READ_RATE = 2_000;

    /** Records per second of a client, unless the operator says otherwise. Readers must keep up with all writers. */
    public double defaultRate() {
        return switch (this) {
            case PLAIN, IDEMPOTENT, TRANSACTIONS, TOPICS -> SEND_RATE;
            case ASSIGN, SUBSCRIBE -> READ_RATE;
        };
    }

    ClientSession session(SessionContext context) {
        return switch (this) {
            case PLAIN -> new SendSession(context, false);
            case IDEMPOTENT -> new SendSession(context, true);
            case TRANSACTIONS -> new TransactionSession(context);
            case ASSIGN -> new AssignedReadSession(context);
            case SUBSCRIBE -> new GroupReadSession(context);
            case TOPICS -> new TopicSession(context);
        };
    }
}
