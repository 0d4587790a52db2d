package io.tidemark.controller.membership;

import io.tidemark.common.config.Voter;
import java.util.List;
import java.util.function.Consumer;

/**
 * The voters in raft's configuration, which is authoritative; the records in the image follow it. Host and
 * port of a voter are its name there, which may not be its address any more.
 * Called on the
 * controller's shard, and never blocks; callbacks run once, on the shard, after the method returned.
 */
public interface QuorumMembers {
    /**
     * Reads the voters.
     *
     * @param callback gets the newest configuration, even if it is not committed yet; an empty list where this node
     *     does not lead
     */
    void voters(Consumer<List<Voter>> callback);

    /**
     * Adds a voter, once it has replicated most of the log.
     *
     * @param callback called with the result, however long that takes
     */
    void add(Voter voter, Consumer<Change> callback);

    /**
     * Removes a voter.
     *
     * @param callback called with the result, however long that takes
     */
    void remove(Voter voter, Consumer<Change> callback);

    /** Returns the progress of the other voters that have responded to this node while it led. */
    List<MemberProgress> progress();

    /** Returns the offset after the last entry of this node's log. */
    long logEndOffset();

    /** The result of a change. */
    sealed interface Change {
        /** It is committed. */
        record Done() implements Change {}

        /**
         * It was not started, or was abandoned; or this node no longer leads, and the change may still be committed.
         *
         * @param why the reason, for the log and the client
         */
        record Failed(String why) implements Change {}
    }
}
