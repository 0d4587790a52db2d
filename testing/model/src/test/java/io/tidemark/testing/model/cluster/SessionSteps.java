package io.tidemark.testing.model.cluster;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.testing.model.broker.BrokerInput.EpochAssigned;
import io.tidemark.testing.model.broker.BrokerView;
import io.tidemark.testing.model.controller.ControllerEvent.BrokerRegisters;
import io.tidemark.testing.model.controller.ControllerEvent.LogEndArrives;
import io.tidemark.testing.model.controller.ControllerEvent.SessionBegins;
import io.tidemark.testing.model.controller.ControllerEvent.SessionExpires;
import io.tidemark.testing.model.controller.MetadataSnapshot;
import java.util.List;

/** The registration, the heartbeats and the images of one broker. */
record SessionSteps(ModelState state, PossibleSteps steps, int id) {
    void add() {
        BrokerView broker = state.view(id);
        if (!broker.isRegistered()) {
            steps.progress(this::register, "Broker %d registers.", id);
            steps.choice(next -> next.decide(new SessionExpires(id)),
                    "The controller fences the previous process of broker %d.", id);
            return;
        }
        List<MetadataSnapshot> images = state.node(id).images();
        for (int i = 0; i < images.size(); i++) {
            int index = i;
            steps.progress(next -> next.applyImage(id, index),
                    i == 0 ? "Broker %d applies the next image."
                            : "Broker %d applies the next %d images at once.",
                    id,
                    i + 1);
        }
        addHeartbeats(broker, state.metadata().broker(id));
    }

    private void register(NextState next) {
        BrokerView.ProcessView process = state.view(id).process();
        next.decide(new BrokerRegisters(id, process.previousEpoch(), process.synced()));
        next.deliver(id, new EpochAssigned(next.metadata().broker(id).epoch()));
        next.change(id, node -> node.withImages(List.of(next.metadata().seenBy(id))));
    }

    private void addHeartbeats(BrokerView broker, BrokerImage registered) {
        MetadataSnapshot image = broker.image();
        if (image == null || image.broker(id).epoch() != registered.epoch())
            return;
        if (registered.isFenced() && !registered.isInControlledShutdown())
            steps.progress(next -> next.decide(new SessionBegins(id)), "The controller unfences broker %d.",
                    id);
        if (broker.report().getEndsCount() > 0
                && broker.report().getEnds(0).getLeaderEpoch() == state.metadata().partition().leaderEpoch())
            steps.progress(next -> next.decide(new LogEndArrives(id, broker.report())),
                    "Broker %d reports the end of its log.", id);
    }
}
