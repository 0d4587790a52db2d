package io.tidemark.testing.cluster.install;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.Command.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Debian packages in a folder of the build. Packages that the system already has are used from there; apt-get downloads
 * the missing ones, and they are unpacked into the folder, so that the system stays unchanged and no root privileges
 * are needed.
 *
 * @param root the folder into which the packages were unpacked
 */
public record DebianPackages(Path root) {
    private static final Duration FETCHING = Duration.ofMinutes(1);
    private static final Duration UPDATING = Duration.ofMinutes(2);
    private static final Duration BUILDING = Duration.ofMinutes(5);
    private static final Pattern LACKING = Pattern.compile("^Inst (\\S+) \\(", Pattern.MULTILINE);
    private static final String DONE = "done";

    /**
     * Ensures that packages and their dependencies are available, from the system or in the folder.
     *
     * @param release the code name of a release of Debian from which all of them come; null for the system's
     */
    static DebianPackages install(Path folder, @Nullable String release, List<String> names)
            throws IOException, InterruptedException, NotInstalled {
        if (!Command.isThere("apt-get") || !Command.isThere("dpkg"))
            throw new NotInstalled("This system has no apt-get and dpkg to fetch Debian's packages with");
        Path done = folder.resolve(DONE);
        String wanted = (release == null ? "" : release + "\n") + String.join("\n", names);
        DebianPackages packages = new DebianPackages(folder.resolve("root"));
        if (Files.exists(done) && Files.readString(done).equals(wanted))
            return packages;
        Files.createDirectories(packages.root);
        Files.deleteIfExists(done);
        packages.fetch(folder, release, names);
        Files.writeString(done, wanted);
        return packages;
    }

    /** Tries with the system's package lists first, and then with newly downloaded ones. */
    private void fetch(Path folder, @Nullable String release, List<String> names)
            throws IOException, InterruptedException, NotInstalled {
        Command apt = Command.in(Files.createDirectories(folder.resolve("archives")), "apt-get", "-q",
                "-o", "Acquire::Retries=1", "-o", "Acquire::http::Timeout=10",
                "-o", "Acquire::https::Timeout=10").withEnvironment(Map.of("LC_ALL", "C"));
        if (release == null && tryToFetch(apt, names))
            return;
        Path lists = folder.resolve("lists");
        Files.createDirectories(lists.resolve("partial"));
        Command own = (release == null ? apt : forRelease(apt, release, folder)).with("-o",
                "Dir::State::lists=" + lists, "-o",
                "Dir::Cache=" + Files.createDirectories(folder.resolve("cache")));
        Ended update = own.with("update").run(UPDATING);
        if (!update.isGood() || !tryToFetch(own, names))
            throw new NotInstalled("apt-get cannot fetch " + String.join(", ", names) + " here ("
                    + update.complaint() + ")");
    }

    /** Makes apt-get use another release on the system's mirror, and take no package for installed. */
    private static Command forRelease(Command apt, String release, Path folder)
            throws IOException, InterruptedException, NotInstalled {
        String mirror = apt.with("indextargets", "--no-release-info", "--format", "$(REPO_URI)").run(FETCHING)
                .out().lines().filter(each -> each.endsWith("/debian/")).findFirst()
                .orElseThrow(() -> new NotInstalled("This system has no mirror of Debian"));
        Path sources = Files.writeString(folder.resolve("sources.list"),
                "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] %s %s main%n"
                        .formatted(mirror, release));
        return apt.with("-o", "Dir::Etc::sourcelist=" + sources, "-o", "Dir::Etc::sourceparts=-", "-o",
                "Dir::State::status=/dev/null");
    }

    private boolean tryToFetch(Command apt, List<String> names) throws IOException, InterruptedException {
        Ended plan = apt.with("--simulate", "--no-install-recommends", "install").with(names).run(FETCHING);
        if (!plan.isGood())
            return false;
        List<String> lacking = LACKING.matcher(plan.out()).results().map(found -> found.group(1)).toList();
        if (!lacking.isEmpty() && !apt.with("download").with(lacking).run(FETCHING).isGood())
            return false;
        for (Path archive : Command.entries(apt.directory())) {
            if (archive.toString().endsWith(".deb")
                    && !Command.in(root, "dpkg", "-x", archive.toString(), root.toString()).run(FETCHING)
                            .isGood())
                return false;
        }
        return true;
    }

    /** The environment variables by which programs find the libraries and modules in the folder. */
    public Map<String, String> environment() throws IOException {
        try (Stream<Path> folders = Files.walk(root, 3)) {
            String libraries = folders.filter(Files::isDirectory)
                    .filter(each -> each.getFileName().toString().endsWith("-linux-gnu"))
                    .map(Path::toString).sorted().collect(Collectors.joining(":"));
            return Map.of("LD_LIBRARY_PATH", libraries, "PYTHONPATH",
                    root.resolve("usr/lib/python3/dist-packages").toString(), "PYTHONDONTWRITEBYTECODE", "1");
        }
    }

    /** Returns the command for a script. Debian's packages belong to Debian's python, whichever comes first on the path. */
    public Command python(Path script) throws IOException {
        return Command.in(root, program("python3"), script.toString()).withEnvironment(environment());
    }

    /** Returns the version of a package that was unpacked into the folder. */
    public String version(String name) {
        return Command.entries(root.resolveSibling("archives")).stream()
                .map(each -> each.getFileName().toString().split("_", -1))
                .filter(parts -> parts[0].equals(name))
                .findFirst().orElseThrow()[1];
    }

    /**
     * Builds a Go program with these packages, unless it is up to date. Optimizing it would take longer than it runs.
     *
     * @param sources its files, all in one folder
     */
    void buildGo(List<Path> sources, Path program) throws IOException, InterruptedException, NotInstalled {
        Ended built = Command
                .in(root, program("go"), "build", "-gcflags=all=-N -l -dwarf=false", "-ldflags=-s", "-o",
                        program.toString())
                .with(sources.stream().map(Path::toString).toList())
                .withEnvironment(Map.of("GO111MODULE", "off", "CGO_ENABLED", "0", "GOROOT", "", "GOGC", "400",
                        "GOCACHE", root.resolveSibling("go-cache").toString(),
                        "GOPATH", root.resolve("usr/share/gocode") + ":/usr/share/gocode"))
                .run(BUILDING);
        if (!built.isGood())
            throw new NotInstalled(program.getFileName() + " does not build: " + built.err());
    }

    /** Returns a package's program, from the folder or from the system. */
    public String program(String name) {
        Path own = root.resolve("usr/bin").resolve(name);
        return Files.isExecutable(own) ? own.toString() : "/usr/bin/" + name;
    }
}
