package io.tidemark.cli.verify.check;

/** What the checker looks for. */
public enum Rule {
    /** Two different records were seen at one offset. */
    INCONSISTENT_OFFSETS("inconsistent-offsets", "two records share an offset"),
    /** One record was seen at two offsets. */
    DUPLICATE("duplicate", "a record was written twice"),
    /** A confirmed record was never read, though readers went past its place. */
    LOST_WRITE("lost-write", "a confirmed record is gone"),
    /** A record that must be there is missing at the end of the final read. */
    UNSEEN("unseen", "the log ends before a record that must be there"),
    /** A transaction has committed in part. */
    TORN_TRANSACTION("torn-transaction", "a transaction has committed in part"),
    /** A record was read whose transaction was aborted, or whose sending had certainly failed. */
    ABORTED_READ("aborted-read", "a record was read that must not exist"),
    /** A transaction has read a record that it had sent itself. */
    PRECOMMITTED_READ("precommitted-read", "a transaction has read its own record before it committed"),
    /** A record was read that nobody has sent, or not to this partition. */
    FOREIGN_RECORD("foreign-record", "a record was read that was never sent there"),
    /** A reader went past a record that others have read, from one operation to the next. */
    POLL_SKIP("poll-skip", "a reader has missed a record"),
    /** A reader went back, from one operation to the next. */
    NONMONOTONIC_POLL("nonmonotonic-poll", "a reader went back"),
    /** Likewise within an operation. */
    INTERNAL_POLL_SKIP("int-poll-skip", "one read has missed a record in its middle"),
    /** Likewise within an operation. */
    INTERNAL_NONMONOTONIC_POLL("int-nonmonotonic-poll", "one read went back in its middle"),
    /** A record stands before one that its producer had sent earlier. */
    NONMONOTONIC_SEND("nonmonotonic-send", "records are not in the order in which they were sent"),
    /** Likewise within a transaction. */
    INTERNAL_NONMONOTONIC_SEND("int-nonmonotonic-send",
            "records of a transaction are not in the order in which they were sent"),
    /** Another record stands between two of one transaction. */
    INTERNAL_SEND_SKIP("int-send-skip", "other records stand between those of a transaction"),
    /** Transactions have written in a circle: in one partition A before B, in another one B before A. */
    WRITE_CYCLE("G0", "transactions have a write cycle"),
    /** A record stands before one that was confirmed before it was sent. */
    WRITE_CYCLE_REALTIME("G0-realtime", "a record stands before one that was confirmed earlier"),
    /** Transactions have read from each other in a circle. */
    READ_CYCLE("G1c", "transactions have a read cycle"),
    /** A record was read that depends on one that was sent only later. */
    READ_CYCLE_REALTIME("G1c-realtime", "a read depends on a record that was sent only later"),
    /** Committed transactions of one group have read a record more than once. */
    CONSUME_COUNTS("consume-counts", "a group has processed a record in several transactions"),
    /** Two members of a group have owned a partition at the same time. */
    TWO_OWNERS("two-owners", "a partition had two owners in a group"),
    /** A group has committed a lower offset than before. */
    COMMITTED_OFFSET_BACK("committed-offset-back", "the committed offset of a group went back"),
    /** A member began to read before the offset that its group had committed. */
    FORGOTTEN_COMMIT("forgotten-commit", "a group was given records again that it had committed"),
    /** A share group has confirmed the acceptance of a record twice. */
    ACCEPTED_TWICE("accepted-twice", "a share group has delivered a record again that was accepted"),
    /** The start offset of a share group has passed a record that no member has received. */
    UNDELIVERED("undelivered", "a share group has skipped a record"),
    /** A topic exists whose deletion was confirmed. */
    RESURRECTED_TOPIC("resurrected-topic", "a deleted topic came back"),
    /** A topic is missing whose creation was confirmed. */
    LOST_TOPIC("lost-topic", "a created topic is gone");

    private final String id;
    private final String meaning;

    Rule(String id, String meaning) {
        this.id = id;
        this.meaning = meaning;
    }

    /** The name by which reports and the literature know the anomaly. */
    public String id() {
        return id;
    }

    /** What an anomaly of this rule means to a user, as a part of a sentence. */
    public String meaning() {
        return meaning;
    }
}
