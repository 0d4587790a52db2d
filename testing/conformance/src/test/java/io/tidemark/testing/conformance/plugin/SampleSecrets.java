package io.tidemark.testing.conformance.plugin;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;

/** A config provider whose values are its parameters. */
public final class SampleSecrets implements ConfigProvider {
    private final Map<String, String> values = new HashMap<>();

    @Override
    public void configure(Map<String, ?> parameters) {
        parameters.forEach((key, value) -> values.put(key, String.valueOf(value)));
    }

    @Override
    public ConfigData get(String path) {
        return new ConfigData(values);
    }

    @Override
    public ConfigData get(String path, Set<String> keys) {
        return get(path);
    }

    @Override
    public void close() {}
}
