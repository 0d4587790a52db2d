package io.tidemark.cli.kafka.configs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigChangesTest {
    @Test
    void valuesWithCommasStandInBrackets() throws Exception {
        assertThat(ConfigChanges.parse("cleanup.policy=[compact,delete],retention.ms=5, x=[a=1,b=2]"))
                .isEqualTo(Map.of("cleanup.policy", "compact,delete", "retention.ms", "5", "x", "a=1,b=2"));
    }

    @Test
    void aValueMayBeEmpty() throws Exception {
        assertThat(ConfigChanges.parse("ssl.endpoint.identification.algorithm="))
                .isEqualTo(Map.of("ssl.endpoint.identification.algorithm", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "retention.ms", "=5", "a=1,b"})
    void anythingElseIsRefused(String text) {
        assertThatThrownBy(() -> ConfigChanges.parse(text)).isInstanceOf(CommandException.class)
                .hasMessageContaining("KEY=VALUE");
    }
}
