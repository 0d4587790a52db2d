package io.tidemark.controller.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import java.util.ArrayList;
import java.util.List;

/**
 * A broker's channel and puller, three controllers, and a network whose faults the test controls. Compares each
 * published delta with the log.
 */
final class PullerWorld extends ClientWorld {

    final List<String> fatal = new ArrayList<>();
    final List<String> refused = new ArrayList<>();
    final ControllerChannel channel;
    final MetadataPuller puller;
    private ClusterImage last = ClusterImage.EMPTY;

    PullerWorld(long seed) {
        super(seed);
        channel = new ControllerChannel(shard, scheduler.clock(), calls, random.fork("channel"), handshake());
        puller = new MetadataPuller(shard, channel, process.pool("pool", 1, 10, 3), faults,
                random.fork("puller"), BROKER, this::onDelta, fatal::add);
        for (int id = 1; id <= 3; id++)
            start(id, 0);
    }

    private ActiveControllerSearch.VoterHandshake handshake() {
        return new ActiveControllerSearch.VoterHandshake() {
            @Override
            public HelloRequest hello() {
                return HelloRequest.newBuilder().setNodeId(BROKER).build();
            }

            @Override
            public void onAnswered(HelloResponse response) {
                // The voters stay as they are.
            }

            @Override
            public void onRefused(int refusing, int voters, String refusal) {
                refused.add(refusing + " of " + voters + ": " + refusal);
            }
        };
    }

    void begin() {
        shard.run(() -> {
            channel.voters(controllers.keySet());
            channel.start();
        });
    }

    /** Runs until the broker has replayed all committed entries. */
    void untilCaughtUp(long limitMs) {
        scheduler.runUntil("the broker has caught up", () -> image().endOffset() == log.endOffset(), limitMs,
                MAX_STEPS);
    }

    ClusterImage image() {
        return puller.image();
    }

    private void onDelta(ClusterDelta delta) {
        assertThat(delta.before()).isSameAs(last);
        assertThat(delta.after().endOffset()).isGreaterThanOrEqualTo(last.endOffset());
        assertThat(delta.after()).isEqualTo(log.imageAt(delta.after().endOffset()));
        last = delta.after();
        deltas.add(delta);
    }
}
