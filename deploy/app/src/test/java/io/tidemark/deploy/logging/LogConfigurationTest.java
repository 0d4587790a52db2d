package io.tidemark.deploy.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the distribution's {@code config/logback.xml}, with the log in files. */
class LogConfigurationTest {
    private static final Path CONFIGURATION = Path.of(System.getProperty("tidemark.root", "../.."),
            "deploy/app/src/main/dist/config/logback.xml");
    private static final String FORGED = "client a\n2026-01-01T00:00:00.000 ERROR all is \u001b[31mlost";

    @TempDir
    private Path directory;

    /** Compresses and deletes files one after the other, as happens with files of the real size. */
    private final ExecutorService background = Executors.newSingleThreadExecutor();

    private final LoggerContext context = new LoggerContext() {
        @Override
        public ExecutorService getExecutorService() {
            return background;
        }

        @Override
        public ExecutorService getAlternateExecutorService() {
            return background;
        }
    };

    private Logger logger(String format, String configuration) throws Exception {
        context.setMDCAdapter(new LogbackMDCAdapter());
        context.putProperty("TIDEMARK_LOG_DIR", directory.toString());
        context.putProperty("tidemark.log.appender", "files");
        context.putProperty("TIDEMARK_LOG_FORMAT", format);
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(new ByteArrayInputStream(configuration.getBytes(StandardCharsets.UTF_8)));
        return context.getLogger("io.tidemark.Some");
    }

    @AfterEach
    void stop() {
        context.stop();
        background.close();
    }

    private List<String> lines() throws IOException {
        return Files.readAllLines(directory.resolve("tidemark.log"));
    }

    @Test
    void anEventIsOneLineOfTextWhateverClientsSend() throws Exception {
        logger("text", Files.readString(CONFIGURATION)).info("Refused {}", FORGED);
        assertThat(lines()).singleElement().asString()
                .contains("INFO ", " io.tidemark.Some: Refused client a?2026")
                .doesNotContain("\u001b");
    }

    @Test
    void anEventWithAnExceptionIsOneJsonObject() throws Exception {
        Logger logger = logger("json", Files.readString(CONFIGURATION));
        logger.warn("Refused {}", FORGED,
                new IllegalStateException("first\nsecond", new IOException("\"cause\"")));
        logger.info("next");
        assertThat(lines()).hasSize(2);
        Map<String, String> event = parse(lines().getFirst());
        assertThat(event).containsOnlyKeys("time", "level", "thread", "logger", "message", "exception")
                .containsEntry("level", "WARN").containsEntry("message", "Refused " + FORGED);
        assertThat(event.get("time")).matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z");
        assertThat(event.get("exception")).startsWith("java.lang.IllegalStateException: first\nsecond")
                .contains("\tat io.tidemark", "Caused by: java.io.IOException: \"cause\"");
        assertThat(parse(lines().getLast())).containsEntry("message", "next").doesNotContainKey("exception");
    }

    private static Map<String, String> parse(String line) throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        try (JsonParser json = new JsonFactory().createParser(line)) {
            assertThat(json.nextToken()).isEqualTo(JsonToken.START_OBJECT);
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName())
                fields.put(name, json.nextTextValue());
            assertThat(json.nextToken()).isNull();
        }
        return fields;
    }

    @Test
    void theFilesTogetherHaveABound() throws Exception {
        int fileBytes = 2_000;
        int totalBytes = 20_000;
        String small = Files.readString(CONFIGURATION).replace(">50MB<", ">" + fileBytes + "<")
                .replace(">1GB<", ">" + totalBytes + "<");
        Logger logger = logger("text", small);
        for (int i = 0; i < 5_000; i++) {
            logger.info("Event {} of many", i);
            background.submit(() -> {}).get();
        }
        context.stop();
        List<Long> sizes = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) sizes.add(Files.size(file));
        }
        assertThat(sizes).hasSizeGreaterThan(2);
        assertThat(sizes.stream().mapToLong(Long::longValue).sum()).isLessThan(totalBytes + 2 * fileBytes);
        assertThat(lines().getLast()).endsWith("Event 4999 of many");
    }
}
