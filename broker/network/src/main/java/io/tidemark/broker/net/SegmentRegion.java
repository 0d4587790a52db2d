package io.tidemark.broker.net;

import io.tidemark.common.wire.RecordsRegion;
import io.tidemark.replication.record.LogRegion;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.jspecify.annotations.Nullable;

/**
 * Records in a segment's file, which the kernel sends from the page cache. Must be released once, whether sent or not.
 */
public record SegmentRegion(LogRegion region) implements RecordsRegion {
    @Override
    public int sizeInBytes() {
        return region.bytes();
    }

    @Override
    public void release() {
        region.release();
    }

    /** Releases the regions of a response that will not be sent. */
    public static void releaseAll(@Nullable ApiMessage response) {
        if (response instanceof FetchResponseData fetch)
            fetch.responses()
                    .forEach(topic -> topic.partitions().forEach(each -> releaseIfRegion(each.records())));
        else if (response instanceof ShareFetchResponseData fetch)
            fetch.responses()
                    .forEach(topic -> topic.partitions().forEach(each -> releaseIfRegion(each.records())));
    }

    private static void releaseIfRegion(@Nullable BaseRecords records) {
        if (records instanceof RecordsRegion region)
            region.release();
    }
}
