package io.tidemark.deploy.logging;

import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.OmitNull;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the events of the log: by a pattern as text, or each as a JSON object on a line of its own, which also has
 * the stack trace. {@code config/logback.xml} creates it. Safe on any thread.
 */
public final class LogEncoder extends PatternLayoutEncoder {
    private static final String JSON = "json";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX")
            .withZone(ZoneOffset.UTC);

    private boolean isJson;

    /** Sets the format: {@code json}, or else text. */
    public void setFormat(String format) {
        isJson = format.equalsIgnoreCase(JSON);
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        return isJson ? json(event) : super.encode(event);
    }

    private static byte[] json(ILoggingEvent event) {
        record Line(String time, String level, String thread, String logger, String message,
                @OmitNull @Nullable String exception) {}
        IThrowableProxy thrown = event.getThrowableProxy();
        StringWriter line = new StringWriter();
        new JsonLines(line).write(
                new Line(TIME.format(Instant.ofEpochMilli(event.getTimeStamp())), event.getLevel().toString(),
                        event.getThreadName(), event.getLoggerName(), event.getFormattedMessage(),
                        thrown == null ? null : ThrowableProxyUtil.asString(thrown).stripTrailing()));
        return line.toString().getBytes(StandardCharsets.UTF_8);
    }
}
