package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WritePipelineTest {
    private static final long SECOND_NANOS = 1_000_000_000;

    private final WritePipeline pipeline = new WritePipeline();

    @Test
    void writeIsOverdueAfterTwiceTheUsualTimeAndTheSlack() {
        assertThat(pipeline.isOverdue(Long.MAX_VALUE)).isFalse();
        pipeline.add(SECOND_NANOS);
        assertThat(pipeline.isOverdue(2 * SECOND_NANOS + WritePipeline.SLACK_NANOS)).isFalse();
        assertThat(pipeline.isOverdue(2 * SECOND_NANOS + WritePipeline.SLACK_NANOS + 1)).isTrue();
    }

    @Test
    void depthGrowsFromOneToTheConnectionsLimit() {
        for (int answered = 0; answered < 2 * NetLimits.MAX_UNANSWERED; answered++) {
            int depth = Math.min(1 + answered, NetLimits.MAX_UNANSWERED);
            assertThat(pipeline.isFull(depth - 1, 0, 0)).isFalse();
            assertThat(pipeline.isFull(depth, 0, 0)).isTrue();
            pipeline.add(SECOND_NANOS);
        }
    }

    @Test
    void nextRequestWaitsIfItWouldExceedTheBytes() {
        pipeline.add(SECOND_NANOS);
        pipeline.announce(1_000, 0, 0);
        assertThat(pipeline.isFull(1, WritePipeline.MAX_BYTES - 1_000, 0)).isFalse();
        assertThat(pipeline.isFull(1, WritePipeline.MAX_BYTES - 999, 0)).isTrue();
    }

    @Test
    void oversizedRequestFitsAloneAndLetsTheNextOneAnnounceItself() {
        pipeline.add(SECOND_NANOS);
        pipeline.announce(2 * WritePipeline.MAX_BYTES, 0, 0);
        assertThat(pipeline.isFull(0, 0, 0)).isFalse();
        pipeline.received(SECOND_NANOS);
        assertThat(pipeline.heldMs()).isZero();
        assertThat(pipeline.isFull(1, 2 * WritePipeline.MAX_BYTES, 0)).isFalse();
    }

    @Test
    void waitCountsFromTheFirstAnnouncementAndForOneRequest() {
        pipeline.announce(1, WritePipeline.MAX_BYTES, SECOND_NANOS);
        pipeline.announce(1, WritePipeline.MAX_BYTES, 2 * SECOND_NANOS);
        pipeline.received(3 * SECOND_NANOS);
        assertThat(pipeline.heldMs()).isEqualTo(2_000);
        pipeline.announce(1, 1, 3 * SECOND_NANOS);
        pipeline.received(4 * SECOND_NANOS);
        assertThat(pipeline.heldMs()).isZero();
    }

    @Test
    void usualTimeFollowsALastingChange() {
        pipeline.add(0);
        pipeline.add(SECOND_NANOS);
        assertThat(pipeline.isOverdue(SECOND_NANOS)).isTrue();
        for (int i = 0; i < 5; i++)
            pipeline.add(SECOND_NANOS);
        assertThat(pipeline.isOverdue(SECOND_NANOS)).isFalse();
    }
}
