package io.tidemark.broker.net.activity;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.status.ClientName;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class TopicUsesTest {
    @Test
    void aFullTableKeepsTheNewerHalfAndSaysHowFarThatReaches() {
        TopicImage topic = Objects.requireNonNull(
                ClusterImage.EMPTY.replay(Events.topic(new Uuid(1, 1), "orders")).topics().topic("orders"));
        TopicUses uses = new TopicUses();
        long nowNanos = 0;
        for (int ms = 0; ms <= TopicUses.MAX_USES; ms++) {
            nowNanos = TimeUnit.MILLISECONDS.toNanos(ms);
            uses.of(ClientName.newBuilder().setClientId("c" + ms).build())
                    .of(ms % 2 == 0 ? topic.id() : topic.name()).wrote(nowNanos);
        }
        long endNanos = nowNanos;

        assertThat(uses.rememberedMs(endNanos)).isEqualTo(TopicUses.MAX_USES / 2);
        assertThat(uses.clients().stream().flatMap(each -> each.describe(topic, endNanos)))
                .hasSize(TopicUses.MAX_USES / 2)
                .allMatch(each -> each.getWroteAgoMs() < uses.rememberedMs(endNanos));
    }
}
