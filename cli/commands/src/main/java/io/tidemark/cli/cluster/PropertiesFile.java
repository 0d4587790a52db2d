package io.tidemark.cli.cluster;

import io.tidemark.cli.CommandException;
import io.tidemark.cli.show.ConsoleText;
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
}
