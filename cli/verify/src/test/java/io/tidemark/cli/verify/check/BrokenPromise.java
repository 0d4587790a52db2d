package io.tidemark.cli.verify.check;

import java.util.List;

/** What goes wrong in a {@link SimulatedRun}, once, and the rules one of which must find it. */
enum BrokenPromise {
    /** A confirmed record disappears before anybody has read it. */
    LOST_RECORD(Rule.LOST_WRITE, Rule.UNSEEN),
    /** A record of an idempotent producer is written twice. */
    WRITTEN_TWICE(Rule.DUPLICATE),
    /** Two records of an idempotent producer change places. */
    SWAPPED(Rule.NONMONOTONIC_SEND),
    /** A transaction without a result does not commit in one of its partitions. */
    TORN(Rule.TORN_TRANSACTION),
    /** A reader of committed records gets an aborted one. */
    ABORTED_READ(Rule.ABORTED_READ),
    /** A reader misses a record. */
    SKIPPED(Rule.INTERNAL_POLL_SKIP),
    /** A reader gets a record again. */
    READ_AGAIN(Rule.NONMONOTONIC_POLL),
    /** A reader gets a record with another content. */
    GARBLED(Rule.FOREIGN_RECORD),
    /** The next owner of a partition begins before the committed offset. */
    FORGOTTEN_OFFSET(Rule.FORGOTTEN_COMMIT),
    /** A group accepts the commit of a member to which the partition does not belong any more. */
    STALE_COMMIT(Rule.TWO_OWNERS);

    private final Rule rule;
    private final Rule alternative;

    BrokenPromise(Rule rule) {
        this(rule, rule);
    }

    BrokenPromise(Rule rule, Rule alternative) {
        this.rule = rule;
        this.alternative = alternative;
    }

    List<Rule> rules() {
        return List.of(rule, alternative);
    }
}
