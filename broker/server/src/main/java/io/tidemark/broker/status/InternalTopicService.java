package io.tidemark.broker.status;

import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.status.InternalTopicStatus;
import io.tidemark.common.status.InternalTopicsPart;
import java.util.List;

/** Reports the replication factors that this broker sets for internal topics, and those that it could not create. */
public record InternalTopicService(BrokerContext context) implements BrokerService {

    @Override
    public void onDelta(ClusterDelta delta) {
        context.topics().onDelta(delta);
    }

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(NodeOperation.ofCluster(call -> call.complete(InternalTopicsPart.newBuilder()
                .addAllInternalTopics(InternalTopics.NAMES.stream().map(this::describe).toList()))));
    }

    private InternalTopicStatus describe(String topic) {
        InternalTopicStatus.Builder status = InternalTopicStatus.newBuilder().setTopic(topic)
                .setConfiguredFactor(InternalTopics.configuredFactor(topic, context.config()).orElse(0));
        if (context.images().get().topics().topic(topic) == null)
            context.topics().shortage(topic).ifPresent(status::setShortage);
        return status.build();
    }
}
