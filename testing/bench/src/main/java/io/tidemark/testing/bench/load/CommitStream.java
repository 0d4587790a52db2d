package io.tidemark.testing.bench.load;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** The offset commits of one group without members, one at a time. Commit number n sets each partition's offset to n. */
final class CommitStream implements RequestStream {
    private static final short VERSION = 9;
    private static final int MAX_RESPONSE_BYTES = 64 << 10;

    private final Route route;
    private final OffsetCommitRequestData request;
    private final OffsetCommitRequestData.OffsetCommitRequestTopic offsets;
    private final double seconds;
    private long commits;
    private boolean isInFlight;
    private boolean isDone;

    CommitStream(InetSocketAddress coordinator, String group, String topic, int partitions, double seconds) {
        route = new Route(coordinator, ApiKeys.OFFSET_COMMIT, VERSION, MAX_RESPONSE_BYTES);
        this.seconds = seconds;
        offsets = new OffsetCommitRequestData.OffsetCommitRequestTopic().setName(topic);
        for (int partition = 0; partition < partitions; partition++)
            offsets.partitions()
                    .add(new OffsetCommitRequestData.OffsetCommitRequestPartition()
                            .setPartitionIndex(partition));
        request = new OffsetCommitRequestData().setGroupId(group).setTopics(List.of(offsets));
    }

    String group() {
        return request.groupId();
    }

    @Override
    public Route route() {
        return route;
    }

    @Override
    public @Nullable ByteBuffer next(long elapsedNanos) {
        if (isInFlight)
            return null;
        isDone = elapsedNanos / 1e9 >= seconds;
        if (isDone)
            return null;
        isInFlight = true;
        offsets.partitions().forEach(partition -> partition.setCommittedOffset(commits + 1));
        return route.frame(request, ByteBuffer::allocate);
    }

    @Override
    public void check(ApiMessage response) {
        for (var topic : ((OffsetCommitResponseData) response).topics())
            topic.partitions()
                    .forEach(partition -> RequestStream.requireSuccess(partition.errorCode(), this));
        isInFlight = false;
        commits++;
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    @Override
    public long completed() {
        return commits;
    }

    @Override
    public String toString() {
        return "OffsetCommit of group " + group() + " at " + route.node();
    }
}
