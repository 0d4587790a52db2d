package io.tidemark.sim.mutation;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import javax.tools.JavaCompiler;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Loads the product and its simulations in a new class loader, with one source file changed by a {@link SourceChange}. The
 * layers below that file cannot refer to it, so they come from the parent, which has already loaded and compiled them.
 */
public final class MutatedProduct extends ClassLoader {
    private static final String OURS = "io.tidemark.";
    /** The lower layers, each of which depends only on those before it. */
    private static final List<String> LAYERS = List.of(OURS + "common.", OURS + "sim.", OURS + "replication.",
            OURS + "controller.");
    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

    /** Shared, since it reads the class path once. */
    private static final StandardJavaFileManager FILES = COMPILER.getStandardFileManager(null, null, null);

    private final Path patched;
    private final List<String> sharedLayers;

    /** @param patched directory for the compiled classes; must be empty, and used only for this */
    public MutatedProduct(@Nullable SourceChange change, Path patched) throws IOException {
        super(MutatedProduct.class.getClassLoader());
        this.patched = patched;
        sharedLayers = LAYERS.stream()
                .takeWhile(each -> change == null || !change.type().startsWith(each))
                .toList();
        setDefaultAssertionStatus(true);
        if (change != null)
            compile(change);
    }

    private void compile(SourceChange change) throws IOException {
        String source = change.source();
        StringWriter diagnostics = new StringWriter();
        URI name = URI.create("string:///" + change.type().replace('.', '/') + ".java");
        boolean compiled = COMPILER.getTask(diagnostics, FILES, null,
                List.of("-proc:none", "-nowarn", "-d", patched.toString(), "-cp",
                        System.getProperty("java.class.path")),
                null, List.of(new SimpleJavaFileObject(name, SimpleJavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return source;
                    }
                })).call();
        if (!compiled)
            throw new IllegalStateException(change + " does not compile: " + diagnostics);
    }

    /** Creates a simulation, whose class is loaded again. */
    public LongConsumer simulation(Class<? extends LongConsumer> like) throws ReflectiveOperationException {
        return (LongConsumer) loadClass(like.getName()).getDeclaredConstructor().newInstance();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(OURS) || sharedLayers.stream().anyMatch(name::startsWith))
            return super.loadClass(name, resolve);
        Class<?> known = findLoadedClass(name);
        return known == null ? define(name) : known;
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        String file = name.replace('.', '/') + ".class";
        try (InputStream from = Files.exists(patched.resolve(file))
                ? Files.newInputStream(patched.resolve(file))
                : getResourceAsStream(file)) {
            if (from == null)
                throw new ClassNotFoundException(name);
            byte[] bytes = from.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
