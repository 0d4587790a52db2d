package io.tidemark.broker.mirror.copy;

import io.tidemark.common.mirror.CopyAdjustment;
import io.tidemark.common.mirror.CopyAdjustments;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorResponse;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the active controller for the eras and bounds that copies wait for, one request at a time. A granted one comes
 * with a new leader epoch, which ends its copy; all others are sent again. Owned by the shard.
 */
final class AdjustmentSender {
    private static final Logger LOG = LoggerFactory.getLogger(AdjustmentSender.class);
    private static final int MAX_PER_REQUEST = 1_000;
    private static final int RETRY_MS = 1_000;

    private final CopyContext context;
    private final String mirror;

    /** When the next request may be sent. Written by the thread that gets a response. */
    private volatile long nextMs = Long.MIN_VALUE;

    AdjustmentSender(CopyContext context, String mirror) {
        this.context = context;
        this.mirror = mirror;
    }

    void send(List<PartitionCopy> copies) {
        if (context.nowMs() < nextMs)
            return;
        List<CopyAdjustment> wanted = copies.stream().flatMap(each -> each.adjustment().stream())
                .limit(MAX_PER_REQUEST).toList();
        if (wanted.isEmpty())
            return;
        nextMs = Long.MAX_VALUE;
        context.controller().submit(mirror,
                MirrorChange.newBuilder().setAdjust(CopyAdjustments.newBuilder().addAllPartitions(wanted))
                        .build(),
                this::answered);
    }

    private void answered(MirrorResponse response) {
        boolean hasFailed = response.getErrorCode() != Errors.NONE.code();
        if (hasFailed)
            LOG.warn("Failed to adjust partitions of mirror {}; retrying: {}", mirror,
                    response.getErrorMessage());
        nextMs = context.nowMs() + (hasFailed ? RETRY_MS : 0);
    }
}
