package io.tidemark.cli.verify.workload;

import io.tidemark.common.admin.CommandException;

/** What one client of the history does, from its first operation to its last one. Owned by a client loop's thread. */
interface ClientSession {
    /**
     * Runs until the session's time is over, or the process is to end.
     *
     * @throws CommandException if the Kafka clients cannot be created
     * @throws org.apache.kafka.common.KafkaException if a Kafka client cannot go on; all operations have ended
     */
    void run() throws CommandException;
}
