package io.tidemark.controller.decision.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The cluster-wide value of {@code min.insync.replicas} (KIP-966), from the file of one controller. */
class StaticMinInsyncReplicasTest {
    private static final String KEY = "min.insync.replicas";
    private static final byte BROKER = org.apache.kafka.common.config.ConfigResource.Type.BROKER.id();

    private final DecisionContext ofFile = ClusterImages.context("default.replication.factor=3", KEY + "=1");

    @Test
    void theFilesValueBecomesTheDefaultOfAllBrokersIfThereIsNone() {
        assertThat(StaticMinInsyncReplicas.isMissing(ClusterImage.EMPTY, ofFile.config())).isTrue();
        ClusterImage after = written(ClusterImage.EMPTY);
        assertThat(value(after)).isEqualTo("1");
        assertThat(StaticMinInsyncReplicas.isMissing(after, ofFile.config())).isFalse();
        assertThat(StaticMinInsyncReplicas.decide(after, ofFile).records()).isEmpty();
    }

    @Test
    void anOperatorsValueStays() {
        ClusterImage image = set("2");
        assertThat(StaticMinInsyncReplicas.isMissing(image, ofFile.config())).isFalse();
        assertThat(StaticMinInsyncReplicas.decide(image, ofFile).records()).isEmpty();
    }

    @Test
    void aFileWithoutAValueWritesNothing() {
        assertThat(StaticMinInsyncReplicas.isMissing(ClusterImage.EMPTY, ClusterImages.context().config()))
                .isFalse();
        assertThat(StaticMinInsyncReplicas.decide(ClusterImage.EMPTY, ClusterImages.context()).records())
                .isEmpty();
    }

    /** With 1 instead of half of 3 the high watermark rises without the eligible replicas. */
    @Test
    void theFilesValueClearsEligibleReplicas() {
        Uuid id = new Uuid(7, 7);
        ClusterImage image = ClusterImages.ofBrokers(3).replay(Events.topic(id, "t"))
                .replay(Events.created(Events.partition(id, 0, 0, 1, 2).clearIsr().addIsr(0)
                        .addEligibleLeaderReplicas(1)));
        ClusterImage after = written(image);
        assertThat(ClusterImages.topic(after, "t").partitions().get(0).eligibleLeaderReplicas().isEmpty())
                .isTrue();
    }

    @Test
    void theFilesValueReturnsWhenAnOperatorDeletesTheDefault() {
        ClusterImage image = set("2");
        assertThat(value(deleted(image, ofFile))).isEqualTo("1");
        assertThat(value(deleted(image, ClusterImages.context()))).isNull();
        ClusterImage replaced = ClusterImages.replayed(image, new AlterConfigs().decide(image,
                new AlterConfigsRequestData().setResources(resources()), ofFile).records());
        assertThat(value(replaced)).isEqualTo("1");
    }

    private static AlterConfigsRequestData.AlterConfigsResourceCollection resources() {
        AlterConfigsRequestData.AlterConfigsResourceCollection all = new AlterConfigsRequestData.AlterConfigsResourceCollection();
        all.add(new AlterConfigsRequestData.AlterConfigsResource().setResourceType(BROKER));
        return all;
    }

    private ClusterImage written(ClusterImage image) {
        ControllerResult<?> controllerResult = StaticMinInsyncReplicas.decide(image, ofFile);
        return ClusterImages.replayed(image, controllerResult.records());
    }

    private static ClusterImage set(String value) {
        return ClusterImage.EMPTY.replay(Events.config(ConfigResourceType.CLUSTER_DEFAULT, "",
                Map.of(KEY, value)));
    }

    private static ClusterImage deleted(ClusterImage image, DecisionContext context) {
        AlterConfigsResource all = new AlterConfigsResource().setResourceType(BROKER);
        all.configs().add(
                new AlterableConfig().setName(KEY).setConfigOperation(OpType.DELETE.id()).setValue(null));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(all);
        return ClusterImages.replayed(image,
                new IncrementalAlterConfigs().decide(image, request, context).records());
    }

    private static @Nullable String value(ClusterImage image) {
        return image.configs().of(ConfigResource.CLUSTER_DEFAULT).value(KEY);
    }
}
