package io.tidemark.deploy.logging;

import ch.qos.logback.classic.pattern.MessageConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.tidemark.common.admin.text.ConsoleText;

/**
 * The message of an event on one line: a client id or another text from outside can neither add a line that looks like
 * an event nor control a terminal. {@code config/logback.xml} gives it a word in its pattern.
 */
public final class SingleLineMessage extends MessageConverter {
    @Override
    public String convert(ILoggingEvent event) {
        return ConsoleText.sanitize(super.convert(event));
    }
}
