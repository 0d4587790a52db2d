package io.tidemark.replication.producer;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Server classes of Apache Kafka 4.4.0, from its published jars, which the build puts outside of the class path. They
 * bring their own versions of libraries, and so have a class loader of their own; tests call them by reflection.
 */
public final class KafkaPeer {
    private static final ClassLoader LOADER = loader(
            Path.of(System.getProperty("tidemark.root", "../.."), "testing/kafka-peer/target/lib"));

    /** The methods of each class by name; reflection copies all of them each time it is asked. */
    private static final Map<Class<?>, Map<String, List<Method>>> METHODS = new ConcurrentHashMap<>();

    private KafkaPeer() {}

    private static ClassLoader loader(Path jars) {
        List<URL> urls = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(jars, "*.jar")) {
            for (Path jar : stream)
                urls.add(jar.toUri().toURL());
        } catch (IOException e) {
            throw new IllegalStateException("Kafka's jars are not in " + jars.toAbsolutePath(), e);
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    static Class<?> type(String name) {
        try {
            return Class.forName("org.apache.kafka." + name, true, LOADER);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    public static Object create(String type, @Nullable Object... arguments) {
        for (Constructor<?> constructor : type(type).getDeclaredConstructors()) {
            if (fits(constructor, arguments))
                return invoke(() -> constructor.newInstance(arguments), constructor);
        }
        throw new IllegalStateException("no constructor of " + type + " fits");
    }

    public static Object call(Object target, String method, @Nullable Object... arguments) {
        for (Class<?> type = target.getClass(); type != null; type = type.getSuperclass())
            for (Method candidate : declared(type, method)) {
                if (fits(candidate, arguments))
                    return invoke(() -> candidate.invoke(target, arguments), candidate);
            }
        throw new IllegalStateException("no method " + method + " of " + target.getClass() + " fits");
    }

    public static Object callStatic(String type, String method, @Nullable Object... arguments) {
        for (Method candidate : declared(type(type), method)) {
            if (fits(candidate, arguments))
                return invoke(() -> candidate.invoke(null, arguments), candidate);
        }
        throw new IllegalStateException("no method " + method + " of " + type + " fits");
    }

    /** Returns a constant of an enum, or a static field of a class. */
    static Object constant(String type, String name) {
        try {
            return type(type).getField(name).get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static List<Method> declared(Class<?> type, String name) {
        return METHODS.computeIfAbsent(type,
                _ -> Arrays.stream(type.getDeclaredMethods()).collect(Collectors.groupingBy(Method::getName)))
                .getOrDefault(name, List.of());
    }

    private static boolean fits(Executable executable, @Nullable Object[] arguments) {
        Class<?>[] types = executable.getParameterTypes();
        if (types.length != arguments.length)
            return false;
        for (int i = 0; i < types.length; i++) {
            Object argument = arguments[i];
            if (argument != null && !java.lang.invoke.MethodType.methodType(types[i]).wrap().returnType()
                    .isInstance(argument))
                return false;
        }
        return true;
    }

    private interface Invocation {
        Object invoke() throws ReflectiveOperationException;
    }

    private static Object invoke(Invocation invocation, Executable executable) {
        executable.setAccessible(true);
        try {
            return invocation.invoke();
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException unchecked)
                throw unchecked;
            throw new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
