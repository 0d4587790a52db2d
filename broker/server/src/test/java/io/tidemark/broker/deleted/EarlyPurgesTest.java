package io.tidemark.broker.deleted;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KeptTopic;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class EarlyPurgesTest {
    @Test
    void onlyTheOldestTopicsThatMakeRoomArePurgedAndNoMoreThanNecessary() {
        ClusterImage image = ClusterImage.EMPTY;
        for (int i = 1; i <= 4; i++)
            image = image.replay(Events.topic(id(i), "t" + i)).replay(Events.topicKept(id(i), i));
        Map<Uuid, Long> sizes = Map.of(id(2), 10L, id(3), 10L, id(4), 10L);

        assertThat(EarlyPurges.oldest(image.deletions(), sizes, 0)).isEmpty();
        assertThat(EarlyPurges.oldest(image.deletions(), sizes, 11)).map(KeptTopic::name)
                .containsExactly("t2", "t3");
        assertThat(EarlyPurges.oldest(image.replay(Events.topicPurged(id(2), 5)).deletions(), sizes, 10))
                .as("while a purged topic is being removed").isEmpty();
    }

    private static Uuid id(int number) {
        return new Uuid(1, -number);
    }
}
