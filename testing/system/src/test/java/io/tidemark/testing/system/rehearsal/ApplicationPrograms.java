package io.tidemark.testing.system.rehearsal;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.ShortLivedJvm;
import io.tidemark.testing.cluster.install.ClientInstallations;
import io.tidemark.testing.cluster.install.DebianPackages;
import io.tidemark.testing.cluster.install.NotInstalled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Installs the clients of the rehearsal; {@code src/test/clients/README.md} specifies their programs. */
final class ApplicationPrograms {
    private final Path sources;
    private final Path folder;
    private final ClientInstallations installations;

    ApplicationPrograms(Path root) throws IOException {
        sources = root.resolve("testing/system/src/test/clients");
        folder = Files.createDirectories(root.resolve("deploy/target/clients"));
        installations = new ClientInstallations(folder);
    }

    /** Returns the program of each library. Only sarama may be missing. */
    Map<ApplicationLibrary, Command> all(RehearsalJournal journal) throws Exception {
        Map<ApplicationLibrary, Command> programs = new EnumMap<>(ApplicationLibrary.class);
        programs.put(ApplicationLibrary.JAVA, java());
        programs.put(ApplicationLibrary.KAFKAJS,
                Command.in(installations.npm("npm", sources.resolve("node")), "node",
                        "kafkajs-application.mjs"));
        for (ApplicationLibrary each : List.of(ApplicationLibrary.LIBRDKAFKA,
                ApplicationLibrary.KAFKA_PYTHON))
            programs.put(each,
                    debian().python(sources.resolve("python/application.py")).with(each.toString()));
        try {
            programs.put(ApplicationLibrary.SARAMA, sarama());
        } catch (NotInstalled reason) {
            journal.note("Running without sarama: " + reason.getMessage());
        }
        return programs;
    }

    Command kcat() throws Exception {
        return Command.in(folder, debian().program("kcat")).withEnvironment(debian().environment());
    }

    private DebianPackages debian() throws Exception {
        return installations.debian("rehearsal", List.of("kcat", "python3-kafka", "python3-confluent-kafka"));
    }

    private Command java() {
        return ShortLivedJvm.kafkaProgram(folder).with("-Xmx128m",
                "-Dlogback.configurationFile=" + System.getProperty("logback.configurationFile"), "-cp",
                System.getProperty("java.class.path"), JavaApplicationMain.class.getName());
    }

    private Command sarama() throws IOException, InterruptedException, NotInstalled {
        DebianPackages go = installations.debian("sarama",
                List.of("golang-go", "golang-github-shopify-sarama-dev"));
        Path program = installations.goProgram("sarama-application", go,
                List.of(sources.resolve("go/application.go")));
        return Command.in(folder, program.toString());
    }
}
