package io.tidemark.testing.system.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Command;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Apache Kafka's command-line tools, from its published jars. They share a class loader in this JVM, since loading their
 * classes takes ten times as long as running one. Only one runs at a time: it replaces {@code System.out}.
 */
final class ReferenceTools {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    /** The tools end their process and add shutdown hooks through this class, whose actions can be replaced. */
    private static final String EXIT = "org.apache.kafka.common.utils.internals.Exit";

    private static final ClassLoader LOADER = loader();

    private ReferenceTools() {}

    private static ClassLoader loader() {
        List<URL> jars = new ArrayList<>();
        try {
            for (Path jar : Command.entries(ChosenServers.KAFKA_JARS))
                jars.add(jar.toUri().toURL());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** Runs a tool that must succeed, and returns its standard output. */
    static String output(String main, String bootstrapServers, String... arguments) throws Exception {
        List<String> words = new ArrayList<>(List.of("--bootstrap-server", bootstrapServers));
        words.addAll(List.of(arguments));
        return output(main, words);
    }

    /** The same, for a complete command line. */
    static String output(String main, List<String> words) throws Exception {
        List<Object> exitCodes = new CopyOnWriteArrayList<>();
        replace("setExitProcedure", "Procedure", (_, _, codeAndMessage) -> exitCodes.add(codeAndMessage[0]));
        replace("setShutdownHookAdder", "ShutdownHookAdder", (_, _, _) -> null);

        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = System.out;
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            assertTimeoutPreemptively(PATIENCE, () -> runMain(main, words), main + " " + words);
        } finally {
            System.setOut(out);
        }
        String output = printed.toString(StandardCharsets.UTF_8);
        assertThat(exitCodes).as("exit code of %s %s: %s", main, words, output)
                .allMatch(code -> code.equals(0));
        return output;
    }

    /** Runs in a thread of its own, which keeps the class loader. */
    private static void runMain(String main, List<String> words) throws ReflectiveOperationException {
        Thread.currentThread().setContextClassLoader(LOADER);
        LOADER.loadClass(main).getMethod("main", String[].class).invoke(null,
                (Object) words.toArray(String[]::new));
    }

    private static void replace(String setter, String action, InvocationHandler replacement)
            throws ReflectiveOperationException {
        Class<?> type = LOADER.loadClass(EXIT + "$" + action);
        LOADER.loadClass(EXIT).getMethod(setter, type).invoke(null,
                Proxy.newProxyInstance(LOADER, new Class<?>[] {type}, replacement));
    }
}
