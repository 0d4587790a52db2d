package io.tidemark.broker.group.api;

import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.lag.EndOffsets;
import io.tidemark.broker.group.share.PartitionCalls;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeShareGroupOffsets (key 90), versions 0 and 1: how far share groups have read. From version 1 on it tells how
 * many records they still have to read.
 */
final class DescribeShareGroupOffsetsApi
        implements
            ApiHandler<DescribeShareGroupOffsetsRequestData, DescribeShareGroupOffsetsResponseData> {
    private static final short FIRST_WITH_LAG = 1;

    /** The group's partitions that have a state, or why they are not known. */
    private record Known(Errors error, PartitionSet partitions) {}

    private final GroupCoordinators groups;
    private final MetadataCache images;
    private final ShareStateStore states;
    private final EndOffsets ends;

    DescribeShareGroupOffsetsApi(GroupCoordinators groups, MetadataCache images, ShareStateStore states,
            EndOffsets ends) {
        this.groups = groups;
        this.images = images;
        this.states = states;
        this.ends = ends;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS;
    }

    @Override
    public AccessRule<DescribeShareGroupOffsetsRequestData, DescribeShareGroupOffsetsResponseData> accessRule() {
        return new DescribeShareGroupOffsetsRule();
    }

    @Override
    public void handle(ApiRequest<DescribeShareGroupOffsetsRequestData> request,
            Responder<DescribeShareGroupOffsetsResponseData> responder) {
        boolean withLag = request.version() >= FIRST_WITH_LAG;
        FanOut.<DescribeShareGroupOffsetsRequestGroup, DescribeShareGroupOffsetsResponseGroup>run(
                request.body().groups(), (group, callback) -> describe(group, withLag, callback),
                described -> responder
                        .respond(new DescribeShareGroupOffsetsResponseData().setGroups(described)));
    }

    private void describe(DescribeShareGroupOffsetsRequestGroup group, boolean withLag,
            Consumer<DescribeShareGroupOffsetsResponseGroup> callback) {
        if (group.groupId().isEmpty()) {
            callback.accept(refusal(group, Errors.INVALID_GROUP_ID));
            return;
        }
        groups.<Known>submit(group.groupId(),
                (machine, step, done) -> done.accept(
                        new Known(Errors.NONE, machine.shares().readPartitions(group.groupId(), step))),
                error -> new Known(error, PartitionSet.EMPTY), known -> {
                    if (known.error() == Errors.NONE)
                        describe(new ShareGroupProgress(group, known.partitions(), images.get().topics()),
                                withLag, callback);
                    else
                        callback.accept(refusal(group, known.error()));
                });
    }

    private void describe(ShareGroupProgress progress, boolean withLag,
            Consumer<DescribeShareGroupOffsetsResponseGroup> callback) {
        List<SharePartitionId> stored = new ArrayList<>(progress.stored());
        new PartitionCalls<SummaryResult>(stored, states::summarize, summaries -> {
            if (withLag)
                ends.find(progress.begun(summaries),
                        found -> callback.accept(progress.response(summaries, found)));
            else
                callback.accept(progress.response(summaries, Map.of()));
        }).run();
    }

    static DescribeShareGroupOffsetsResponseGroup refusal(DescribeShareGroupOffsetsRequestGroup group,
            Errors error) {
        return new DescribeShareGroupOffsetsResponseGroup().setGroupId(group.groupId())
                .setErrorCode(error.code()).setErrorMessage(error.message());
    }
}
