package io.tidemark.common.admin.redrive;

import io.tidemark.common.admin.CommandException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Commits the progress of a redrive. */
interface RedriveTransactions {
    /**
     * Appends records to their topics and commits offsets: all of it happens, or nothing.
     *
     * @return the records that their topics refuse, each with the reason; if there are any, nothing has happened
     */
    Map<RestoredRecord, String> commit(List<RestoredRecord> records,
            Map<TopicPartition, OffsetAndMetadata> progress) throws CommandException;
}
