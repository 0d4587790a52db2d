package io.tidemark.testing.system.rehearsal;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.Namespaces;
import io.tidemark.testing.cluster.Removal;
import io.tidemark.testing.cluster.cloud.CloudMachines;
import io.tidemark.testing.cluster.cloud.CloudProfile;
import io.tidemark.testing.cluster.cloud.ProfileCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** What a run needs before its first node starts: its directory, both releases, the clients and the machines. */
record RehearsalStage(Path directory, RehearsalJournal journal, InstalledRelease previous,
        InstalledRelease thisBuild,
        Map<ApplicationLibrary, Command> programs, Command kcat, CloudMachines machines) {

    private static final CloudMachines.Sizes SIZES = new CloudMachines.Sizes(7, 1, 32);

    /** @param removal gets what kills the nodes and removes their data; the logs and histories stay */
    static RehearsalStage prepare(long seed, Removal removal) throws Exception {
        Path root = Path.of(System.getProperty("tidemark.root", "../..")).toAbsolutePath();
        Path directory = Files.createTempDirectory(
                Files.createDirectories(root.resolve("deploy/target/rehearsal")),
                "seed-" + seed + "-");
        RehearsalJournal journal = new RehearsalJournal(directory);
        journal.note("Seed %1$d (-Dseed=%1$d repeats its choices) in %2$s".formatted(seed, directory));

        Path data = directory.resolve("data");
        Files.createDirectories(data.resolve("backup"));
        removal.add(List.of("rm -rf '" + data + "'"));
        Namespaces namespaces = Namespaces.make(SIZES.nodes());
        removal.add(namespaces.removal());
        CloudMachines machines = CloudMachines.create(CloudProfile.chosen(), SIZES, namespaces, data,
                removal);
        journal.note("Machines with " + new ProfileCheck(machines).run());

        ApplicationPrograms programs = new ApplicationPrograms(root);
        return new RehearsalStage(directory, journal, InstalledRelease.previous(),
                InstalledRelease.thisBuild(),
                programs.all(journal), programs.kcat(), machines);
    }

    /** A build has the version of the previous release until the next one is prepared. */
    boolean doVersionsDiffer() throws Exception {
        return !previous.version(directory).equals(thisBuild.version(directory));
    }

    CloudSite site(String name) throws IOException {
        return new CloudSite(directory.resolve(name), machines, journal);
    }

    /** The topics of the applications. */
    List<String> topics() {
        return programs.keySet().stream().map(ApplicationLibrary::topic).toList();
    }

    String backupSettings() {
        return """
                backup.url=%s
                backup.passphrase=the passphrase of the rehearsal
                """.formatted(directory.resolve("data/backup").toUri());
    }
}
