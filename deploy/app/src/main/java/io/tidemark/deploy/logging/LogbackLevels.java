package io.tidemark.deploy.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.tidemark.broker.api.cluster.LogLevels;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;

/** Shows and changes the log levels of Logback. It has no FATAL, for which ERROR is used. Thread-safe. */
public final class LogbackLevels implements LogLevels {
    private final LoggerContext context;

    LogbackLevels(LoggerContext context) {
        this.context = context;
    }

    /** The levels of this process; {@link LogLevels#NONE} if its logging backend is not Logback. */
    public static LogLevels ofProcess() {
        ILoggerFactory factory = LoggerFactory.getILoggerFactory();
        return factory instanceof LoggerContext logback ? new LogbackLevels(logback) : LogLevels.NONE;
    }

    @Override
    public SortedMap<String, String> all() {
        SortedMap<String, String> levels = new TreeMap<>();
        for (Logger each : context.getLoggerList())
            levels.put(each.getName().equals(org.slf4j.Logger.ROOT_LOGGER_NAME) ? ROOT : each.getName(),
                    each.getEffectiveLevel().toString());
        return levels;
    }

    private Logger find(String logger) {
        return context.getLogger(logger.equals(ROOT) ? org.slf4j.Logger.ROOT_LOGGER_NAME : logger);
    }

    @Override
    public void set(String logger, String level) {
        find(logger).setLevel(level.equals("FATAL") ? Level.ERROR : Level.valueOf(level));
    }

    @Override
    public void unset(String logger) {
        find(logger).setLevel(null);
    }
}
