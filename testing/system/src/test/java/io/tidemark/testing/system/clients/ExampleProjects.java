package io.tidemark.testing.system.clients;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.ShortLivedJvm;
import io.tidemark.testing.cluster.install.ClientInstallations;
import io.tidemark.testing.cluster.install.DebianPackages;
import io.tidemark.testing.cluster.install.NotInstalled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Builds the projects of {@code docs/examples} outside of that folder. A missing toolchain or library is reported as
 * {@link NotInstalled}; an example that does not compile is a failure.
 */
final class ExampleProjects {
    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../..")).toAbsolutePath();
    private static final Path DISTRIBUTION = Path.of(System.getProperty("tidemark.home", ""))
            .toAbsolutePath();
    private static final Duration BUILDING = Duration.ofMinutes(5);

    static final Path SOURCES = ROOT.resolve("docs/examples");

    enum Language {
        JAVA, PYTHON, GO, NODE
    }

    /** The commands that start the two programs of a project. */
    record Programs(Command producer, Command consumer) {}

    private final Path directory;
    private final ForeignClients clients;
    private final ClientInstallations installations;

    /** @param directory an empty one */
    ExampleProjects(Path directory) throws IOException {
        this.directory = directory;
        Path installed = Files.createDirectories(DISTRIBUTION.resolveSibling("clients"));
        clients = new ForeignClients(DISTRIBUTION, ROOT.resolve("testing/system/src/test/clients"),
                installed);
        installations = new ClientInstallations(installed);
    }

    Programs build(Language language) throws IOException, InterruptedException, NotInstalled {
        return switch (language) {
            case JAVA -> java();
            case PYTHON -> new Programs(python("producer.py"), python("consumer.py"));
            case GO -> new Programs(go("producer"), go("consumer"));
            case NODE -> node();
        };
    }

    /** Returns the folder with the program {@code duckdb}. */
    Path duckDb() throws IOException, InterruptedException, NotInstalled {
        return installations.conda("duckdb", List.of("duckdb-cli")).resolve("bin");
    }

    private Programs java() throws IOException, InterruptedException, NotInstalled {
        if (!Command.isThere("mvn"))
            throw new NotInstalled("This system has no mvn on the path");
        Path project = copyFiles("java");
        copyFiles("java/src");
        copyFiles("java/resources");
        Command.Ended built = Command.in(project, "mvn", "-B", "-q", "package").run(BUILDING);
        if (!built.isGood())
            throw new AssertionError("The Java example does not build: " + built.out() + built.err());
        Command java = ShortLivedJvm.kafkaProgram(project).with("-cp", "target/*");
        return new Programs(java.with("PurchaseProducer"), java.with("PurchaseConsumer"));
    }

    private Command python(String script) throws IOException, InterruptedException, NotInstalled {
        return clients.debian().python(SOURCES.resolve("python").resolve(script));
    }

    /** The libraries are Debian's, so {@code go.mod} is not used. */
    private Command go(String name) throws IOException, InterruptedException, NotInstalled {
        DebianPackages packages = clients.goPackages();
        try {
            return Command.in(directory, installations.goProgram("go-example-" + name, packages,
                    Command.entries(SOURCES.resolve("go").resolve(name))).toString());
        } catch (NotInstalled doesNotCompile) {
            throw new AssertionError(doesNotCompile);
        }
    }

    private Programs node() throws IOException, InterruptedException, NotInstalled {
        Command node = Command.in(installations.npm("node-example", copyFiles("node")), "node");
        return new Programs(node.with("producer.js"), node.with("consumer.js"));
    }

    /** Leaves out subfolders, such as the {@code node_modules} of someone who has run the example. */
    private Path copyFiles(String folder) throws IOException {
        Path copy = Files.createDirectories(directory.resolve(folder));
        for (Path file : Command.entries(SOURCES.resolve(folder))) {
            if (Files.isRegularFile(file))
                Files.copy(file, copy.resolve(file.getFileName()));
        }
        return copy;
    }
}
