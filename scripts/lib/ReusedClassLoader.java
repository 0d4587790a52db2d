import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Loads the compiler's plug-ins once for all compilations of a thread; javac takes it by the option -XDprocloader. With
 * javac's own loaders, each compilation spends seconds on loading Error Prone and on interpreting it again. If javac
 * cannot use this class, it falls back to those, with the same checks.
 */
public final class ReusedClassLoader extends ClassLoader {
    /** By processor path. Threads have their own, so that no two compilations use a plug-in's static fields at once. */
    private static final ThreadLocal<Map<String, ClassLoader>> DELEGATES = ThreadLocal.withInitial(HashMap::new);

    public ReusedClassLoader(URL[] path, ClassLoader parent) {
        super(DELEGATES.get().computeIfAbsent(Arrays.toString(path), _ -> new URLClassLoader(path, parent)));
    }
}
