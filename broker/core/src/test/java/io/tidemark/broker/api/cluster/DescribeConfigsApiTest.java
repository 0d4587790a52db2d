package io.tidemark.broker.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DescribeConfigsApiTest {
    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource({"BROKER,1,500", "TOPIC,t,5000", "CLIENT_METRICS,m,40000"})
    void aSmallRequestCannotAskForAResponseOfAnySize(ConfigResource.Type type, String name, int times)
            throws Exception {
        try (TestBroker broker = new TestBroker(root,
                context -> List.of(new DescribeConfigsApi(context.config(),
                        context.images(), new LoggerConfigs(TestBroker.SELF, LogLevels.NONE))))) {
            broker.topic("t", 1);
            broker.topic("last", 1);
            DescribeConfigsRequestData request = new DescribeConfigsRequestData();
            request.resources().addAll(Collections.nCopies(times, resource(type, name)));
            request.resources().add(resource(ConfigResource.Type.TOPIC, "last"));
            DescribeConfigsResponseData response = broker.sendAndReceive(ApiKeys.DESCRIBE_CONFIGS, 4,
                    request);
            assertThat(Stream.of(1, times - 1, times)
                    .map(each -> Errors.forCode(response.results().get(each).errorCode())))
                    .containsExactly(Errors.NONE, Errors.POLICY_VIOLATION, Errors.NONE);
        }
    }

    private static DescribeConfigsResource resource(ConfigResource.Type type, String name) {
        return new DescribeConfigsResource().setResourceType(type.id()).setResourceName(name);
    }
}
