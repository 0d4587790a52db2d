package io.tidemark.testing.cluster.install;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Installs sets of packages, each into a folder of its name. What could not be installed once is not tried again. */
public final class ClientInstallations {
    private final Path folder;
    private final Map<String, Outcome> tried = new HashMap<>();

    /** What came of an installation: nothing, or why there is none. */
    private record Outcome(@Nullable NotInstalled failure) {}

    /** Something that puts files into a folder. */
    private interface Installation {
        void run(Path folder) throws IOException, InterruptedException, NotInstalled;
    }

    /** @param folder an absolute path */
    public ClientInstallations(Path folder) {
        this.folder = folder;
    }

    public DebianPackages debian(String name, List<String> packages)
            throws IOException, InterruptedException, NotInstalled {
        return debian(name, null, packages);
    }

    /** Unpacks packages of the release of Debian with this code name, or of the system's if that is null. */
    public DebianPackages debian(String name, @Nullable String release, List<String> packages)
            throws IOException, InterruptedException, NotInstalled {
        return new DebianPackages(
                once(name, target -> DebianPackages.install(target, release, packages)).resolve("root"));
    }

    /** Returns a program that is built with Go and the libraries among some packages. */
    public Path goProgram(String name, DebianPackages packages, List<Path> sources)
            throws IOException, InterruptedException, NotInstalled {
        return once(name, target -> packages.buildGo(sources, target));
    }

    /** Returns the folder of an environment with packages of conda-forge. */
    public Path conda(String name, List<String> packages)
            throws IOException, InterruptedException, NotInstalled {
        return once(name, target -> CondaPackages.install(target, packages)).resolve(CondaPackages.PREFIX);
    }

    /** Returns the folder with a copy of the programs in {@code sources}, and the packages of their lock file. */
    public Path npm(String name, Path sources) throws IOException, InterruptedException, NotInstalled {
        return once(name, target -> NpmPackages.install(sources, target));
    }

    private Path once(String name, Installation installation)
            throws IOException, InterruptedException, NotInstalled {
        Path target = folder.resolve(name);
        Outcome before = tried.get(name);
        if (before == null) {
            before = outcome(installation, target);
            tried.put(name, before);
        }
        if (before.failure() != null)
            throw before.failure();
        return target;
    }

    /** The build runs tests in several JVMs, of which one installs and the others wait. */
    private static Outcome outcome(Installation installation, Path target)
            throws IOException, InterruptedException {
        try (FileChannel file = FileChannel.open(Path.of(target + ".lock"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE); FileLock lock = file.lock()) {
            if (lock.isValid())
                installation.run(target);
            return new Outcome(null);
        } catch (NotInstalled reason) {
            return new Outcome(reason);
        }
    }
}
