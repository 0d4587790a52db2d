package io.tidemark.deploy.logging;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.tidemark.common.system.OutOfMemory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the lack of memory in the log: Netty and JRaft catch every error of their tasks, log it, and go on. */
public final class OutOfMemoryAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private OutOfMemoryAppender() {}

    /** Adds one to the root logger, if the logging backend is Logback. */
    public static void attach() {
        if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context))
            return;
        OutOfMemoryAppender appender = new OutOfMemoryAppender();
        appender.setContext(context);
        appender.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(appender);
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (event.getThrowableProxy() instanceof ThrowableProxy logged)
            OutOfMemory.escalate(logged.getThrowable());
    }
}
