package io.tidemark.broker.coordinator;

import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The coordinators of Apache Kafka 4.4.0 from its published jars, which bring their own versions of libraries and so
 * have a class loader of their own; a test accesses their classes by name.
 */
public final class KafkaCoordinatorClasses {
    public static final String GROUP = "coordinator.group.";

    private static final Path JARS = Path.of(System.getProperty("tidemark.root", "../.."),
            "testing/kafka-peer",
            "target", "lib");
    private static final ClassLoader LOADER = loader();

    private KafkaCoordinatorClasses() {}

    private static ClassLoader loader() {
        List<URL> urls = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(JARS, "*.jar")) {
            for (Path jar : stream)
                urls.add(jar.toUri().toURL());
        } catch (IOException e) {
            throw new IllegalStateException("Kafka's jars are not in " + JARS.toAbsolutePath(), e);
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    public static Class<?> type(String name) {
        try {
            return Class.forName("org.apache.kafka." + name, true, LOADER);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    public static Object instance(String type, @Nullable Object... arguments) {
        Constructor<?> constructor = find(Stream.of(type(type).getConstructors()), type, arguments);
        return invoke(() -> constructor.newInstance(arguments));
    }

    public static Object call(Object target, String method, @Nullable Object... arguments) {
        Method found = find(methods(target.getClass(), method), method, arguments);
        return invoke(() -> found.invoke(target, arguments));
    }

    public static Object callStatic(String type, String method, @Nullable Object... arguments) {
        Method found = find(methods(type(type), method), method, arguments);
        return invoke(() -> found.invoke(null, arguments));
    }

    /** Encodes a generated message as in the log: its version, then its fields. */
    public static ByteBuffer bytes(Object message, int version) {
        return (ByteBuffer) callStatic("common.protocol.MessageUtil", "toVersionPrefixedByteBuffer",
                (short) version, message);
    }

    private static Stream<Method> methods(Class<?> type, String name) {
        return Stream.of(type.getMethods()).filter(method -> method.getName().equals(name));
    }

    private static <E extends Executable> E find(Stream<E> candidates, String name,
            @Nullable Object... arguments) {
        E found = candidates.filter(candidate -> fits(candidate.getParameterTypes(), arguments)).findFirst()
                .orElseThrow(() -> new IllegalStateException("no " + name + " fits"));
        // Needed for public methods of classes that are not public.
        found.setAccessible(true);
        return found;
    }

    private static boolean fits(Class<?>[] types, @Nullable Object[] arguments) {
        if (types.length != arguments.length)
            return false;
        for (int i = 0; i < types.length; i++) {
            Object argument = arguments[i];
            if (argument != null
                    && !MethodType.methodType(types[i]).wrap().returnType().isInstance(argument))
                return false;
        }
        return true;
    }

    private interface Invocation {
        Object invoke() throws ReflectiveOperationException;
    }

    private static Object invoke(Invocation invocation) {
        try {
            return invocation.invoke();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
