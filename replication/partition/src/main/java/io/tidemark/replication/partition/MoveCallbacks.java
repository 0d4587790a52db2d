package io.tidemark.replication.partition;

import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.request.ProduceRequest;
import java.util.function.Consumer;

/**
 * The callbacks by which a move controls the replica that it moves. Called on the shard.
 *
 * @param writeStaged writes what is staged in this turn, and answers its requests
 * @param append appends a batch that was parked during the switch
 * @param resume the log may be used again, possibly another one in another directory: applies changes that were
 *     deferred
 * @param offline called when the replica's log was found to be unreadable
 */
record MoveCallbacks(Runnable writeStaged, Consumer<ProduceRequest> append, Runnable resume,
        Consumer<LogOfflineException> offline) {}
