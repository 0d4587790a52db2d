package io.tidemark.common.admin.redrive;

import io.tidemark.common.admin.CommandException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Sends the records of dead letters. */
interface LetterSender {
    /**
     * Sends records, and stores with them that their dead letters are handled: all of it happens, or nothing.
     *
     * @param progress what is handled in the dead letters' partition, once this is done
     * @return the records that cannot be sent, each with the reason; if there are any, nothing has happened
     */
    Map<RestoredRecord, String> send(List<RestoredRecord> records, TopicPartition letters,
            OffsetAndMetadata progress) throws CommandException;
}
