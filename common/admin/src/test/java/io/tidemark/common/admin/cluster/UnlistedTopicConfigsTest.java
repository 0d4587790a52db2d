package io.tidemark.common.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.junit.jupiter.api.Test;

class UnlistedTopicConfigsTest {
    private static List<ConfigEntry> entries(DescribeConfigsResourceResult... configs) {
        return UnlistedTopicConfigs.entries(new DescribeConfigsResponse(new DescribeConfigsResponseData()
                .setResults(List.of(new DescribeConfigsResult().setConfigs(List.of(configs))))));
    }

    @Test
    void anInheritedValueKeepsItsSourceAndDocumentation() {
        ConfigEntry entry = entries(new DescribeConfigsResourceResult().setName("min.acks").setValue("all")
                .setConfigSource(ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG.id()).setDocumentation("Text."))
                .getFirst();
        assertThat(entry.value()).isEqualTo("all");
        assertThat(entry.source()).isEqualTo(ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
        assertThat(entry.documentation()).isEqualTo("Text.");
    }

    @Test
    void eachSettingThatKafkaLacksIsAskedFor() {
        assertThat(UnlistedTopicConfigs.request("orders").data().resources().getFirst().configurationKeys())
                .contains("min.acks", "scheduler.pause", "confluent.value.schema.validation",
                        "schema.payload.validation", "deletion.protection.enable")
                .doesNotContain("retention.ms");
    }

    @Test
    void aClusterWithoutTheSettingsAddsNone() {
        assertThat(entries()).isEmpty();
    }
}
