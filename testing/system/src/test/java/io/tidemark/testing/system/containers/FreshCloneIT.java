package io.tidemark.testing.system.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.testing.cluster.Command;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds the image as someone who has only Docker. A script stands in for Maven, which would take minutes. */
@EnabledIf(value = "io.tidemark.testing.system.containers.ContainersIT#engineAnswers", disabledReason = "No Docker engine answers, or it has no compose plug-in")
class FreshCloneIT {
    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../..")).toAbsolutePath();
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    /** Goes through a repository of its own, to include changes that are not committed. */
    private static final String CLONE = """
            git init --quiet clone
            cd clone
            git -C "$ROOT" --git-dir "$PWD/.git" --work-tree . add .gitattributes .dockerignore compose.yaml pom.xml \\
              .mvn scripts deploy
            umask 027
            git -c core.autocrlf=true checkout-index --all
            """;

    /** Its "mvn" delivers the distribution, with a make-class-cache that fails. */
    private static final String BUILD_IMAGE = """
            mkdir -p tools/tidemark/lib
            cd tools
            cp -R "$ROOT"/deploy/target/tidemark/{bin,config} tidemark
            cp "$ROOT"/deploy/target/tidemark/lib/*.jar tidemark/lib
            echo 'exit 1' > tidemark/bin/make-class-cache
            echo 'test -f .mvn/jvm.config && umask 027 && cp -R /tools deploy/target' > mvn
            chmod +x mvn
            cat > Dockerfile << 'END'
            FROM eclipse-temurin:25-jre
            COPY . /tools
            RUN ln -s /tools/mvn /usr/bin && ln -sf java "$JAVA_HOME/bin/javac"
            END
            docker build --force-rm --label "$TIDEMARK_IMAGE" --tag "$TIDEMARK_BUILD_IMAGE" .
            """;

    private final String image = "tidemark-test-" + UUID.randomUUID();

    @TempDir
    Path directory;

    @Test
    void theImageRunsDespiteAStrictUmaskCrlfAndNoClassCaches() throws Exception {
        assumeTrue(Command.isThere("git"), "needs git");
        try {
            shell(CLONE);
            shell(BUILD_IMAGE);
            assertThat(shell("cd clone; docker compose build 2>&1"))
                    .contains("failed to make the class caches");
            assertThat(shell("docker run --rm --network none $TIDEMARK_IMAGE --version"))
                    .startsWith("tidemark ");
        } finally {
            shell("docker rmi $TIDEMARK_IMAGE || true; docker image prune --all --force --filter label=$TIDEMARK_IMAGE");
        }
    }

    @ParameterizedTest
    @CsvSource({"compose.yaml, false", "deploy/docker-compose.yml, false", "deploy/docker-compose.yml, true"})
    void oneServiceBuildsTheImageOfEachCluster(String file, boolean isSecure) throws Exception {
        String config = shell("docker compose -f \"$ROOT\"/" + file + " --profile secure config");
        List<String> nodes = Stream.of(config.split("(?m)^(?= {0,2}\\S)", -1))
                .filter(service -> service.contains("    image: " + image + "\n"))
                .filter(service -> service.contains("    profiles:") == isSecure).toList();

        assertThat(nodes).hasSizeGreaterThanOrEqualTo(ComposedCluster.NODES)
                .filteredOn(service -> service.contains("    build:")).hasSize(1);
    }

    private String shell(String script) throws Exception {
        Command.Ended ended = Command.in(directory, "bash", "-ec", script).withEnvironment(
                Map.of("ROOT", ROOT.toString(), "TIDEMARK_IMAGE", image, "TIDEMARK_BUILD_IMAGE",
                        image + "-tools"))
                .run(PATIENCE);
        assertThat(ended.exitCode()).as("%s%s", ended.out(), ended.err()).isZero();
        return ended.out();
    }
}
