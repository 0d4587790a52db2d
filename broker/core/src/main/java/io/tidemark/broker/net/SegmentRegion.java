package io.tidemark.broker.net;

import io.netty.channel.DefaultFileRegion;
import io.tidemark.common.port.OsDiskFile;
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

    /** Returns the region as Netty sends it by sendfile; Netty owns it from then on. */
    DefaultFileRegion toFileRegion() {
        OsDiskFile file = (OsDiskFile) region.openFile().source();
        return new DefaultFileRegion(file.channel(), region.position(), region.bytes()) {
            @Override
            protected void deallocate() {
                region.release();
            }
        };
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
