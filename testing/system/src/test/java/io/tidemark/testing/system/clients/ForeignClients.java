package io.tidemark.testing.system.clients;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.ShortLivedJvm;
import io.tidemark.testing.cluster.install.ClientInstallations;
import io.tidemark.testing.cluster.install.DebianPackages;
import io.tidemark.testing.cluster.install.NotInstalled;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The clients, each installed when it is first asked for. What could not be installed once is not tried again.
 */
final class ForeignClients {
    /** Debian's clients, and the libraries of codecs that python3-kafka uses where they are there. */
    private static final List<String> DEBIAN = List.of("kcat", "python3-kafka", "python3-confluent-kafka",
            "python3-snappy", "python3-lz4", "python3-zstandard");

    /** Debian 14. Earlier releases have kafka-go 0.2, whose requests Kafka 4 has removed. */
    private static final String GO_RELEASE = "forky";
    private static final String SARAMA_PACKAGE = "golang-github-ibm-sarama-dev";
    private static final String KAFKA_GO_PACKAGE = "golang-github-segmentio-kafka-go-dev";

    private static final String OUR_RELEASE = "4.4";

    /** What Kafka's client needs of all that the distribution has. */
    private static final Pattern LIBRARIES = Pattern
            .compile("(zstd-jni|lz4-java|snappy-java|slf4j-api)-.*\\.jar");
    private static final Pattern CLIENT = Pattern.compile("kafka-clients-.*\\.jar");

    /** What it also needs to log in with an access token, in all releases that can read one from a file. */
    private static final Pattern TOKENS = Pattern.compile("(jackson-.*|jose4j)-.*\\.jar");
    private static final Pattern ALL = Pattern.compile(".*\\.jar");

    private final Path distribution;
    private final Path sources;
    private final Path folder;
    private final ClientInstallations installations;

    /**
     * @param distribution the built one, whose jars are those of our own release of Kafka's client
     * @param sources {@code src/test/clients}
     * @param folder where the build put Kafka's older clients, and where the others are installed
     */
    ForeignClients(Path distribution, Path sources, Path folder) {
        this.distribution = distribution.toAbsolutePath();
        this.sources = sources.toAbsolutePath();
        this.folder = folder.toAbsolutePath();
        installations = new ClientInstallations(this.folder);
    }

    /** Returns the clients of the distribution that the build has made. */
    static ForeignClients ofBuild() throws IOException {
        Path distribution = Path.of(System.getProperty("tidemark.home", ""));
        return new ForeignClients(distribution,
                Path.of(System.getProperty("tidemark.root", "../.."), "testing/system/src/test/clients"),
                Files.createDirectories(distribution.resolveSibling("clients")));
    }

    Command kcat() throws IOException, InterruptedException, NotInstalled {
        return Command.in(debian().root(), debian().program("kcat")).withEnvironment(debian().environment());
    }

    ForeignClient get(Library library) throws IOException, InterruptedException, NotInstalled {
        return switch (library) {
            case KAFKA_CLIENTS_4_4 -> new ClientProgram(kafkaProgram(OUR_RELEASE, KafkaClientMain.class));
            case KAFKA_CLIENTS_3_9 -> new ClientProgram(kafkaProgram("3.9", KafkaClientMain.class));
            case KAFKA_CLIENTS_2_8 -> new ClientProgram(kafkaProgram("2.8", KafkaClientMain.class));
            case KCAT -> new Kcat(kcat());
            case KAFKAJS -> new ClientProgram(Command.in(npm(), "node", "kafkajs-client.mjs"));
            case PLATFORMATIC -> new ClientProgram(Command.in(npm(), "node", "platformatic-client.mjs"));
            case PYTHON_KAFKA -> python("kafka_python_client.py");
            case PYTHON_CONFLUENT -> python("confluent_client.py");
            case AIOKAFKA -> aiokafka();
            case SARAMA -> go(library, SARAMA_PACKAGE);
            case KAFKA_GO -> go(library, KAFKA_GO_PACKAGE);
        };
    }

    /** Returns the command for a program with a release of Kafka's client. Libraries that it lacks are those of ours. */
    Command kafkaProgram(String release, Class<?> main) throws NotInstalled {
        Path lib = distribution.resolve("lib");
        Path directory = release.equals(OUR_RELEASE) ? lib : folder.resolve("kafka-clients-" + release);
        if (!Files.isDirectory(directory))
            throw new NotInstalled("The build did not put Kafka's client into " + directory);
        String jars = Stream
                .of(jars(directory, directory.equals(lib) ? CLIENT : ALL), jars(lib, LIBRARIES),
                        jars(lib, TOKENS))
                .flatMap(each -> each).collect(Collectors.joining(File.pathSeparator));
        Path program = Path.of(main.getProtectionDomain().getCodeSource().getLocation().getPath());
        return ShortLivedJvm.kafkaProgram(folder).with("-Xmx256m", "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow", "-cp",
                jars + File.pathSeparator + program, main.getName());
    }

    private static Stream<String> jars(Path directory, Pattern names) {
        return Command.entries(directory).stream()
                .filter(jar -> names.matcher(jar.getFileName().toString()).matches()).map(Path::toString);
    }

    private ForeignClient python(String program) throws IOException, InterruptedException, NotInstalled {
        return new ClientProgram(debian().python(sources.resolve("python").resolve(program)));
    }

    private ForeignClient aiokafka() throws IOException, InterruptedException, NotInstalled {
        Path root = installations.conda("aiokafka", List.of("aiokafka=0.10.0", "cramjam", "lz4"));
        return new ClientProgram(Command.in(root, root.resolve("bin/python").toString(), "-X",
                "pycache_prefix=" + root.resolveSibling("pycache"),
                sources.resolve("python/aiokafka_client.py").toString()));
    }

    private ForeignClient go(Library library, String itsPackage)
            throws IOException, InterruptedException, NotInstalled {
        DebianPackages packages = goPackages();
        Path program = installations.goProgram("go-client", packages,
                Command.entries(sources.resolve("go/client")));
        return new ClientProgram(Command.in(folder, program.toString(), library.toString())
                .withEnvironment(Map.of("LIBRARY_VERSION", packages.version(itsPackage))));
    }

    DebianPackages goPackages() throws IOException, InterruptedException, NotInstalled {
        return installations.debian("go", GO_RELEASE,
                List.of("golang-go", SARAMA_PACKAGE, KAFKA_GO_PACKAGE, "golang-github-xdg-go-scram-dev"));
    }

    DebianPackages debian() throws IOException, InterruptedException, NotInstalled {
        return installations.debian("debian", DEBIAN);
    }

    private Path npm() throws IOException, InterruptedException, NotInstalled {
        return installations.npm("npm", sources.resolve("node"));
    }

    /** Returns the program that uses curl, npm's eventsource and a client generated from the OpenAPI file. */
    Command httpClients() throws IOException, InterruptedException, NotInstalled {
        if (!Command.isThere("curl"))
            throw new NotInstalled("This system has no curl");
        return Command.in(installations.npm("http", sources.resolve("http")), "node", "http-clients.mjs");
    }

    /** Returns the program that uses npm's clients of the schema registry. */
    Command serializers() throws IOException, InterruptedException, NotInstalled {
        return Command.in(installations.npm("schemas", sources.resolve("schemas")),
                "node", "serializers.mjs");
    }
}
