package io.tidemark.common.plugin;

import io.tidemark.common.system.OutOfMemory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Monitorable;

/** Loads plug-ins from the class path. Each method takes the config key that names the class, and may block. */
public final class Plugins {
    private static final String ADD_JAR = "Put its jar into the installation's directory plugins/, or add it to CLASSPATH";

    private Plugins() {}

    /** Finds a class and checks that it can be instantiated, without running any of its code. */
    public static <T> Class<? extends T> find(String key, String className, Class<T> type)
            throws PluginException {
        try {
            Class<?> found = Class.forName(className, false, Plugins.class.getClassLoader());
            if (!type.isAssignableFrom(found))
                throw new PluginException(key, className,
                        "it does not implement " + type.getName() + ". Name a class that does", null);
            if (Modifier.isAbstract(found.getModifiers()) || !found.getConstructor().canAccess(null))
                throw new NoSuchMethodException(className);
            return found.asSubclass(type);
        } catch (ClassNotFoundException e) {
            throw new PluginException(key, className, isOfKafka(className)
                    ? "it is not a class of kafka-clients, and those of Kafka's server are not available. Name another class"
                    : "there is no such class. " + ADD_JAR, e);
        } catch (NoSuchMethodException e) {
            throw new PluginException(key, className,
                    "it must be a public, concrete class with a public constructor without parameters", e);
        } catch (LinkageError | SecurityException e) {
            throw new PluginException(key, className, explain(e), e);
        }
    }

    /** Creates a plug-in, and configures it if it is {@link Configurable}. Its metrics (KIP-877) are not published. */
    public static <T> T create(String key, String className, Class<T> type, Map<String, ?> configs)
            throws PluginException {
        Class<? extends T> found = find(key, className, type);
        return setUp(key, className, () -> {
            T plugin = found.getConstructor().newInstance();
            if (plugin instanceof Configurable configurable)
                configurable.configure(configs);
            return plugin instanceof Monitorable ? Plugin.wrapInstance(plugin, new Metrics(), key).get()
                    : plugin;
        });
    }

    /** Runs a step of a plug-in's start on the calling thread, and explains its failure. */
    public static <T> T setUp(String key, String className, Callable<T> step) throws PluginException {
        try {
            return step.call();
        } catch (PluginException e) {
            throw e;
        } catch (Exception | Error e) {
            OutOfMemory.escalate(e);
            throw new PluginException(key, className, explain(e), e);
        }
    }

    private static String explain(Throwable thrown) {
        boolean isWrapper = thrown instanceof InvocationTargetException
                || thrown instanceof ExecutionException
                || thrown instanceof ExceptionInInitializerError;
        Throwable failure = isWrapper && thrown.getCause() != null ? thrown.getCause() : thrown;
        if (failure instanceof NoClassDefFoundError
                && failure.getCause() instanceof ClassNotFoundException missing)
            return explainMissing(String.valueOf(missing.getMessage()));
        if (failure instanceof LinkageError)
            return "it does not fit this Java or the libraries in lib/, which take precedence (" + failure
                    + "). Build it for these, or relocate its own libraries";
        return "it threw " + failure + ". Check its settings in the node's file";
    }

    private static String explainMissing(String className) {
        return "it needs the class " + className + (isOfKafka(className)
                ? ", which belongs to Kafka's server or to another version of its client. Use a version of the plug-in"
                        + " that needs only the kafka-clients in lib/"
                : ". " + ADD_JAR);
    }

    private static boolean isOfKafka(String className) {
        return className.startsWith("kafka.") || className.startsWith("org.apache.kafka.");
    }
}
