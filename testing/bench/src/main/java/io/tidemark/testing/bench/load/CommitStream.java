package io.tidemark.testing.bench.load;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.DoublePredicate;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** The offset commits of one group without members, one at a time. Commit number n sets each partition's offset to n. */
final class CommitStream implements RequestStream {
    private static final short VERSION = 9;
    private static final int MAX_RESPONSE_BYTES = 64 << 10;

    /**
     * When a group commits.
     *
     * @param intervalS the time from one commit to the next; 0 for as many as the coordinator accepts
     * @param isOver tests the seconds since the run began
     */
    record Schedule(double intervalS, DoublePredicate isOver) {}

    private final Route route;
    private final OffsetCommitRequestData request;
    private final OffsetCommitRequestData.OffsetCommitRequestTopic offsets;
    private final Schedule schedule;
    private long commits;
    private boolean isInFlight;
    private boolean isDone;

    CommitStream(InetSocketAddress coordinator, String group, String topic, int partitions,
            Schedule schedule) {
        route = new Route(coordinator, ApiKeys.OFFSET_COMMIT, VERSION, MAX_RESPONSE_BYTES);
        this.schedule = schedule;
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
        double elapsedS = elapsedNanos / 1e9;
        isDone = schedule.isOver().test(elapsedS);
        if (isDone || elapsedS < commits * schedule.intervalS())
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
    public boolean isPaced() {
        return schedule.intervalS() > 0;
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
