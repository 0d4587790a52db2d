package io.tidemark.broker.group.share;

import io.tidemark.broker.group.HeartbeatingMember;
import io.tidemark.broker.group.state.PartitionSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;

/** A member of a share group, which subscribes to other topics now and then. */
final class ModelSharer extends HeartbeatingMember<PartitionSet> {
    private final ShareWorld world;
    private Set<String> topics;

    ModelSharer(ShareWorld world, String name, Set<String> topics) {
        super(world, name, false, PartitionSet.EMPTY);
        this.world = world;
        this.topics = topics;
    }

    Set<String> topics() {
        return topics;
    }

    void subscribe(Set<String> newest) {
        topics = newest;
        tellAll();
    }

    @Override
    protected void send(boolean isComplete, Consumer<Response<PartitionSet>> onResponse) {
        ShareGroupHeartbeatRequestData request = ShareGroupsFixture.staying(memberId(), epoch());
        // A late request with an old subscription may follow a newer one here, unlike on a real connection.
        if (isComplete || world.coordinator().isQuiet())
            request.setSubscribedTopicNames(List.copyOf(topics));
        world.send(request, response -> onResponse.accept(new Response<>(response.errorCode(),
                response.memberEpoch(), response.heartbeatIntervalMs(),
                ShareGroupsFixture.assigned(response))));
    }

    @Override
    protected void sendLeaving(int leavingEpoch) {
        world.send(ShareGroupsFixture.staying(memberId(), leavingEpoch), _ -> {});
    }
}
