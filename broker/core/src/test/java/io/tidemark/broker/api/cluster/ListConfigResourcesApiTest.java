package io.tidemark.broker.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.ClusterView;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Tests which resources are listed for each type. */
class ListConfigResourcesApiTest {
    @Test
    void resourcesAreListedByType() {
        ClusterImage image = ClusterImage.EMPTY.replay(Events.topic(new Uuid(1, 1), "t"))
                .replay(Events.registered(1, 1)).replay(Events.unfenced(1, 1)).replay(Events.registered(2, 2))
                .replay(Events.config(ConfigResourceType.GROUP, "g",
                        Map.of("consumer.session.timeout.ms", "1")));
        assertThat(listed(image, ConfigResource.Type.TOPIC)).containsExactly("t");
        assertThat(listed(image, ConfigResource.Type.BROKER)).containsExactly("1");
        assertThat(listed(image, ConfigResource.Type.GROUP)).containsExactly("g");
        assertThat(listed(image, ConfigResource.Type.CLIENT_METRICS)).isEmpty();
        assertThat(listed(image)).containsExactlyInAnyOrder("t", "1", "1", "g");
        ListConfigResourcesResponseData unknown = ListConfigResourcesApi
                .list(new ClusterView(image, "PLAINTEXT"), List.of((byte) 99));
        assertThat(Errors.forCode(unknown.errorCode())).isEqualTo(Errors.UNSUPPORTED_VERSION);
    }

    private static List<String> listed(ClusterImage image, ConfigResource.Type... types) {
        String listener = image.brokers().all().iterator().next().listeners().getFirst().getName();
        return ListConfigResourcesApi
                .list(new ClusterView(image, listener),
                        Arrays.stream(types).map(ConfigResource.Type::id).toList())
                .configResources().stream()
                .map(ListConfigResourcesResponseData.ConfigResource::resourceName).toList();
    }
}
