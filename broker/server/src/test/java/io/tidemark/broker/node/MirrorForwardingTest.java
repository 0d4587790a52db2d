package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.task.Outcome;
import io.tidemark.sim.SimulatedScheduler;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class MirrorForwardingTest {
    private static final Outcome<ByteString> COMMITTED = new Outcome.Answered<>(
            MirrorResponse.newBuilder().setMetadataEndOffset(1).build().toByteString());

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final List<Errors> results = new ArrayList<>();
    private ClusterImage image = ClusterImage.EMPTY;

    private void submit(Outcome<ByteString> outcome) {
        new MirrorForwarding(scheduler.shard("metadata"), (_, _, done) -> done.accept(outcome), () -> image)
                .submit("m", MirrorChange.getDefaultInstance(),
                        response -> results.add(Errors.forCode((short) response.getErrorCode())));
        scheduler.runForMs(1_000, 10_000);
    }

    @Test
    void successWaitsUntilThisBrokerHasTheChange() {
        submit(COMMITTED);
        assertThat(results).isEmpty();
        image = image.replay(List.of(), 1).after();
        scheduler.runForMs(100, 10_000);
        assertThat(results).containsExactly(Errors.NONE);
    }

    @Test
    void metadataThatNeverArrivesIsAnError() {
        submit(COMMITTED);
        scheduler.runForMs(2 * MirrorForwarding.TIMEOUT_MS, 10_000);
        assertThat(results).containsExactly(Errors.REQUEST_TIMED_OUT);
    }

    @Test
    void anUnknownOutcomeIsAnError() {
        submit(new Outcome.Unknown<>("no response"));
        assertThat(results).containsExactly(Errors.REQUEST_TIMED_OUT);
    }
}
