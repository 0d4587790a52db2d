package io.tidemark.testing.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.RawKafkaClient;
import io.tidemark.testing.cluster.ServerCluster;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes the log levels of a running node (KIP-412). */
public abstract class LogLevelCases {
    private static final String LOGGER = "io.tidemark";
    private static final int TIMEOUT_MS = 60_000;

    /** Another value than the default, under which the records of other tests stay. */
    private static final String RETENTION_MS = Long.toString(Duration.ofDays(8).toMillis());

    private RawKafkaClient client;

    @BeforeEach
    void connect(ServerCluster shared) throws Exception {
        client = new RawKafkaClient(shared.clientAddress(1).getPort(), TIMEOUT_MS);
    }

    @AfterEach
    void restoreSettings() throws Exception {
        AlterConfigsResource retention = wanted(ConfigResource.Type.BROKER, "", "log.retention.ms", "");
        retention.configs().forEach(each -> each.setConfigOperation(OpType.DELETE.id()));
        try (RawKafkaClient _ = client) {
            assertThat(alter(wanted(ConfigResource.Type.BROKER_LOGGER, "1", LOGGER, "INFO"), retention))
                    .containsOnly(Errors.NONE);
        }
    }

    private static AlterConfigsResource wanted(ConfigResource.Type type, String name, String key,
            String value) {
        AlterConfigsResource resource = new AlterConfigsResource().setResourceType(type.id())
                .setResourceName(name);
        resource.configs().add(
                new AlterableConfig().setName(key).setValue(value).setConfigOperation(OpType.SET.id()));
        return resource;
    }

    private String level() throws Exception {
        DescribeConfigsResponseData described = client.call(ApiKeys.DESCRIBE_CONFIGS, (short) 4,
                new DescribeConfigsRequestData().setResources(List.of(
                        new DescribeConfigsResource().setResourceType(ConfigResource.Type.BROKER_LOGGER.id())
                                .setResourceName("1").setConfigurationKeys(List.of(LOGGER)))));
        return String.valueOf(described.results().getFirst().configs().getFirst().value());
    }

    private List<Errors> alter(AlterConfigsResource... resources) throws Exception {
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().addAll(List.of(resources));
        IncrementalAlterConfigsResponseData answer = client.call(ApiKeys.INCREMENTAL_ALTER_CONFIGS, (short) 1,
                request);
        return answer.responses().stream().map(each -> Errors.forCode(each.errorCode())).toList();
    }

    @Test
    void loggersAndOtherThingsAreChangedInOneRequestAndAnsweredInItsOrder() throws Exception {
        assertThat(level()).isEqualTo("INFO");
        assertThat(alter(wanted(ConfigResource.Type.TOPIC, "no-such-topic", "retention.ms", "1000"),
                wanted(ConfigResource.Type.BROKER_LOGGER, "1", LOGGER, "DEBUG"),
                wanted(ConfigResource.Type.BROKER, "", "log.retention.ms", RETENTION_MS),
                wanted(ConfigResource.Type.BROKER_LOGGER, "2", LOGGER, "DEBUG")))
                .containsExactly(Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.NONE, Errors.NONE,
                        Errors.INVALID_REQUEST);
        assertThat(level()).isEqualTo("DEBUG");
    }
}
