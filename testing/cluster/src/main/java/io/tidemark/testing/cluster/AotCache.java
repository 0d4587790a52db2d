package io.tidemark.testing.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The JVM's cache of loaded classes for the nodes that tests start, like the one that {@code scripts/build} adds to a
 * distribution: a node's start then takes less than half of the processor time. The first test that starts a node
 * records it, and adds the cache for commands to the distribution; tests in other processes wait for that. A distribution
 * that is packed again with the same content gets the same caches. The JVM ignores a cache that does not fit.
 */
public final class AotCache {
    /** Where the caches are kept. The build sets it for tests; benchmarks measure the distribution as it is. */
    private static final String DIRECTORY = System.getProperty("tidemark.aot", "");
    private static final String OPTIONS = "TIDEMARK_OPTS";
    /** A cache that does not fit is no news for a node's log. */
    private static final String QUIET = " -Xlog:aot*=off -Xlog:cds*=off";

    /** With profiles in the cache, a node compiles the methods of its start, which it never runs again. */
    private static final String NO_PROFILES = " -XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining";

    /** Gets the directory of the recording, and the address of a node. A distribution keeps a cache that it has. */
    private static final String FOR_COMMANDS = """
            [[ ! -e lib/commands.aot ]] || exit 0
            export TIDEMARK_BOOTSTRAP=$2 TIDEMARK_OPTS="-Xlog:disable -XX:AOTConfiguration=$1/commands"
            TIDEMARK_OPTS+=" -XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining -XX:AOTMode=record" \\
              bin/tidemark training-run -- --help "produce recorded" "consume recorded --until-end --group recorded" \\
              "topics describe recorded" "groups list" "cluster status"
            TIDEMARK_OPTS+=" -XX:AOTMode=create -XX:AOTCacheOutput=$1/commands.aot" bin/tidemark --version
            """;

    /** Gets the directory of the recording. Commands may start meanwhile, so the cache appears in one step. */
    private static final String INSTALL = """
            [[ ! -e lib/commands.aot ]] || exit 0
            cp -- "$1/commands.aot" "$1/copy"
            mv -- "$1/copy" lib/commands.aot
            """;

    private static final String SIGN = "source bin/class-cache.sh && sign_class_cache lib";

    private AotCache() {}

    /** What a process of the distribution has to find in its environment to use the cache. */
    public static Map<String, String> environment(Path launcher) throws Exception {
        // The JVM cannot use the cache together with an agent that rewrites classes.
        if (NodeCoverage.IS_ENABLED && Files.exists(launcher))
            return Map.of(OPTIONS, ShortLivedJvm.nodeOptions() + " " + NodeCoverage.jvmFlags());
        return environment(launcher, "");
    }

    /** The same, with more flags for the JVM. */
    public static Map<String, String> environment(Path launcher, String flags) throws Exception {
        String cache = nodeCache(launcher).map(file -> "-XX:AOTCache=" + file + QUIET).orElse("");
        String options = String.join(" ", cache, ShortLivedJvm.nodeOptions(), flags).strip();
        return cache.isEmpty() && flags.isEmpty() ? Map.of() : Map.of(OPTIONS, options);
    }

    /** The cache for the nodes of a distribution, if it can have one. */
    public static Optional<Path> nodeCache(Path launcher) throws Exception {
        // A launcher in an image is not there.
        if (DIRECTORY.isEmpty() || !Files.exists(launcher))
            return Optional.empty();
        Path cache = recorded(launcher);
        return Files.size(cache) == 0 ? Optional.empty() : Optional.of(cache);
    }

    /** The cache of this distribution; an empty file where none could be recorded. */
    private static synchronized Path recorded(Path launcher) throws Exception {
        Path all = Files.createDirectories(Path.of(DIRECTORY));
        Path home = all.resolve(Long.toHexString(checksum(launcher)));
        Path cache = home.resolve("node.aot");
        if (isRecorded(launcher, cache))
            return cache;
        try (FileChannel channel = FileChannel.open(all.resolveSibling("aot.lock"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE); FileLock lock = channel.lock()) {
            if (lock.isValid() && !isRecorded(launcher, cache)) {
                boolean isReusable = Files.exists(cache) && Files.exists(home.resolve("commands.aot"));
                if (!isReusable)
                    DirectoryTree.delete(all);
                if (!hasCommandCache(launcher))
                    inDistribution(launcher, SIGN);
                if (!isReusable)
                    record(launcher, Files.createDirectories(home), cache);
                inDistribution(launcher, INSTALL, home.toAbsolutePath().toString());
            }
        }
        return cache;
    }

    /** A distribution that was packed again has lost its signature and its cache, and its jars have other times. */
    private static boolean isRecorded(Path launcher, Path cache) {
        return Files.exists(cache) && hasCommandCache(launcher);
    }

    private static boolean hasCommandCache(Path launcher) {
        return Files.exists(launcher.resolveSibling("../lib/class-cache.sha256"))
                && Files.exists(launcher.resolveSibling("../lib/commands.aot"));
    }

    private static void inDistribution(Path launcher, String script, String... arguments) {
        List<String> command = new ArrayList<>(List.of("bash", "-euc", "cd -- \"$0\"\n" + script,
                launcher.resolveSibling("..").toString()));
        command.addAll(List.of(arguments));
        SystemCommand.run(command);
    }

    /**
     * Of the JVM, its flags and our own jars, one of which names all others. The JVM compares only sizes and times,
     * which a rebuilt jar may share with the old one.
     */
    private static long checksum(Path launcher) throws IOException {
        CRC32 checksum = new CRC32();
        checksum.update((System.getProperty("java.home") + Runtime.version() + ShortLivedJvm.nodeOptions())
                .getBytes(StandardCharsets.UTF_8));
        checksum.update(Files.readAllBytes(launcher));
        checksum.update(Files.readAllBytes(launcher.resolveSibling("jvm-memory.sh")));
        try (Stream<Path> jars = Files.list(launcher.resolveSibling("../lib"))) {
            for (Path jar : jars.filter(each -> each.getFileName().toString().startsWith("tidemark")).sorted()
                    .toList())
                checksum.update(Files.readAllBytes(jar));
        }
        return checksum.getValue();
    }

    /** Runs a node that a client writes to, and makes the cache of what it has loaded. */
    private static void record(Path launcher, Path home, Path cache) throws Exception {
        Path made = home.resolve("made");
        Path recording = home.resolve("recording");
        List<Integer> ports = FreePorts.take(2);
        Path properties = Files.writeString(home.resolve("server.properties"), """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
                controller.quorum.voters=1@127.0.0.1:%2$d
                log.dirs=%3$s
                """.formatted(ports.getFirst(), ports.getLast(), home.resolve("data")));
        try (ServerProcess node = ServerProcess.start(
                List.of(launcher.toString(), "node", properties.toString()),
                Map.of(OPTIONS,
                        "-XX:AOTMode=record -XX:AOTConfiguration=" + recording + QUIET + NO_PROFILES + " "
                                + ShortLivedJvm.nodeOptions()),
                home.resolve("node.out"))) {
            node.await("the recorded node serves", () -> serves(node));
            write("127.0.0.1:" + ports.getFirst());
            inDistribution(launcher, FOR_COMMANDS, home.toAbsolutePath().toString(),
                    "127.0.0.1:" + ports.getFirst());
            node.terminate();
        }
        try (ServerProcess maker = ServerProcess.start(List.of(launcher.toString(), "--version"),
                Map.of(OPTIONS, "-XX:AOTMode=create -XX:AOTConfiguration=" + recording
                        + " -XX:AOTCacheOutput=" + made + " -Xlog:disable" + NO_PROFILES),
                home.resolve("maker.out"))) {
            maker.awaitEnd();
        }
        if (!Files.exists(made))
            Files.createFile(made);
        Files.move(made, cache, StandardCopyOption.ATOMIC_MOVE);
    }

    private static boolean serves(ServerProcess node) {
        try {
            return node.output().contains(" serves ");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(String bootstrapServers) throws Exception {
        CreatedTopics.createUnreplicated(bootstrapServers, "recorded");
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers), new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>("recorded", "")).get();
        }
    }
}
