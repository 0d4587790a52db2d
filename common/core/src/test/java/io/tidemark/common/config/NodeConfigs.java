package io.tidemark.common.config;

import io.tidemark.common.system.OsDisk;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Creates configurations for tests. */
public final class NodeConfigs {
    private NodeConfigs() {}

    /** Returns the configuration from these lines of a properties file, and defaults. */
    public static NodeConfig of(String... lines) {
        ByteBuffer text = ByteBuffer.wrap(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
        try {
            return new ConfigLoader(OsDisk.INSTANCE, Path.of("/opt/tidemark")).parse(text).config();
        } catch (ConfigException e) {
            throw new AssertionError(e);
        }
    }
}
