package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.text.PropertiesDecoder;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Reads a properties file of the operator. */
public final class PropertiesFile {
    private static final int MAX_BYTES = 16 << 20;

    private PropertiesFile() {}

    /** Returns the file's values by their keys, without blanks around them, as Kafka's clients use them. */
    public static Map<String, String> read(Path file) throws CommandException {
        byte[] bytes = TextFile.bytes(file, MAX_BYTES);
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(PropertiesDecoder.decode(bytes)));
        } catch (IOException e) {
            throw TextFile.failure(file, e);
        } catch (IllegalArgumentException e) {
            throw new CommandException("'" + ConsoleText.sanitize(file.toString())
                    + "' is not a properties file (" + e.getMessage() + "); write a backslash as two", e);
        }
        Map<String, String> values = new TreeMap<>();
        properties.stringPropertyNames().forEach(key -> values.put(key, properties.getProperty(key).strip()));
        TextFile.requireDecoded(file, bytes, values.toString());
        return values;
    }

    /** Formats values as the lines of such a file; a value of several lines keeps its lines. */
    public static String text(Map<String, String> values) {
        StringBuilder text = new StringBuilder();
        values.forEach((key, value) -> text.append(key).append('=')
                .append(value.replace("\\", "\\\\").replace("\r", "").replace("\n", "\\n\\\n")).append('\n'));
        return text.toString();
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
