package io.tidemark.testing.bench.against;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a repository whose build script only writes a launcher, and notes each of its runs. */
class EarlierBuildsTest {
    @TempDir
    Path repository;

    @BeforeEach
    void createRepository() {
        assumeTrue(Command.isThere("git"), "needs git");
        git("init", "--quiet");
    }

    @Test
    void aCommitIsBuiltFromItsOwnSourcesAndOnlyOnce() throws Exception {
        commitBuild("first", 0);
        git("tag", "released");
        commitBuild("second", 0);
        EarlierBuilds builds = new EarlierBuilds(repository);

        Path distribution = builds.distribution("HEAD~1");

        assertThat(distribution.resolve("bin/tidemark")).hasContent("first");
        assertThat(builds.distribution("released")).isEqualTo(distribution);
        assertThat(repository.resolve("runs")).hasContent("first");
    }

    @Test
    void aFailedBuildIsNotCachedAlthoughItLeftALauncher() throws Exception {
        commitBuild("broken", 1);
        EarlierBuilds builds = new EarlierBuilds(repository);

        for (int attempt = 0; attempt < 2; attempt++)
            assertThatIOException().isThrownBy(() -> builds.distribution("HEAD"))
                    .withMessageContaining("exited with 1");

        assertThat(repository.resolve("runs")).hasContent("broken\nbroken");
    }

    @Test
    void aBuiltDistributionIsUsedAsItIs() throws Exception {
        commitBuild("first", 0);
        EarlierBuilds builds = new EarlierBuilds(repository);
        Path built = builds.distribution("HEAD");

        assertThat(builds.distribution(built.toString())).isEqualTo(built);
    }

    @Test
    void aNameThatIsNeitherCommitNorDistributionIsRefused() {
        for (String name : List.of("0123abc", "--all", repository.toString()))
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new EarlierBuilds(repository).distribution(name))
                    .withMessageContaining("neither a commit");
    }

    private void commitBuild(String version, int exitCode) throws IOException {
        Path script = Files.createDirectories(repository.resolve("scripts")).resolve("build");
        Files.writeString(script, """
                #!/bin/sh
                mkdir -p deploy/target/tidemark/bin
                echo %1$s > deploy/target/tidemark/bin/tidemark
                chmod +x deploy/target/tidemark/bin/tidemark
                echo %1$s >> '%2$s'
                exit %3$d
                """.formatted(version, repository.resolve("runs"), exitCode));
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        git("add", "scripts");
        git("-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false",
                "commit",
                "--quiet", "--message", version);
    }

    private void git(String... arguments) {
        SystemCommand.run(
                Stream.concat(Stream.of("git", "-C", repository.toString()), Stream.of(arguments)).toList());
    }
}
