package io.tidemark.deploy.log;

import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.controller.inspect.MetadataEntrySink.EntryPosition;
import io.tidemark.controller.inspect.MetadataLogReplay.ReplayResult;
import io.tidemark.replication.inspect.DumpSink;

/** Receives the entries of the quorum's log, in order, beside the content of any other log. */
interface EventSink extends DumpSink {
    /**
     * An event.
     *
     * @param batch the entry that contains it
     * @param index its position in the entry
     * @param replayResult the result of the batch's replay
     * @param words its description, with text from the file that is not escaped yet
     */
    void event(EntryPosition entryPosition, MetadataBatch batch, int index, ReplayResult replayResult,
            String words);

    /**
     * An entry without events.
     *
     * @param kind no-op, configuration or unreadable
     * @param words its description, with text from the file that is not escaped yet
     */
    void raftEntry(EntryPosition entryPosition, String kind, String words);
}
