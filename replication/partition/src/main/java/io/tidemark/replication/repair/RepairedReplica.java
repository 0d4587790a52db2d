package io.tidemark.replication.repair;

import io.tidemark.common.port.IoAction;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/** The replica whose log is repaired. Called on its shard. */
public interface RepairedReplica {
    TopicIdPartition partition();

    /** The present log: another one after a move to another directory. */
    PartitionLog log();

    /** Runs work on an I/O thread, and afterwards {@code then} on the shard with its failure, or null. */
    void onIo(IoAction work, Consumer<@Nullable IOException> then);

    /** Writes the checkpoints of the log's directory; on an I/O thread. */
    void checkpoint() throws IOException;

    /** Flushes the log in the background if it has closed segments that are not flushed. */
    void flushIfDue();

    /** Runs a task once no compaction changes the log. */
    void whenFree(Runnable task);

    /** Returns whether a repair may begin now. */
    boolean mayRepair();

    /** Called when readers that wait for a repair must read again. */
    void repaired();

    /** Called when the disk has failed. */
    void failed(LogOfflineException cause);

    /** Reports a broken invariant, which halts the node. The caller throws the result. */
    default RuntimeException fault(String what) {
        return log().owner().faultHandler().handleFault("The repair of " + partition() + " " + what, null);
    }
}
