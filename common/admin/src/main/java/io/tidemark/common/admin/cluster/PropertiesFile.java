package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.OsDisk;
import io.tidemark.common.text.PropertiesDecoder;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Reads a properties file of the operator, in any encoding that {@link PropertiesDecoder} detects. */
public final class PropertiesFile {
    private PropertiesFile() {}

    /** Returns the file's values by their keys. */
    public static Map<String, String> read(Path file) throws CommandException {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(
                    PropertiesDecoder.decode(ByteBuffer.wrap(Files.readAllBytes(file)))));
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandException("'" + ConsoleText.sanitize(file.toString())
                    + "' is not a readable properties file (" + e.getClass().getSimpleName() + ")", e);
        }
        Map<String, String> values = new TreeMap<>();
        properties.stringPropertyNames().forEach(key -> values.put(key, properties.getProperty(key)));
        return values;
    }

    /** Reads the {@code server.properties} of a node of this installation, as the node does. */
    public static NodeConfig readNode(Path file) throws CommandException {
        Path installation = Path.of(System.getProperty("tidemark.home", "")).toAbsolutePath();
        try {
            return new ConfigLoader(OsDisk.INSTANCE, installation).load(file).config();
        } catch (ConfigException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        }
    }
}
