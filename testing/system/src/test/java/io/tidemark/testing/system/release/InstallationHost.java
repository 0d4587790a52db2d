package io.tidemark.testing.system.release;

import static io.tidemark.testing.system.release.ReleaseFiles.output;

import io.tidemark.testing.cluster.Command;

/** A container with Java and without a network, in whose working directory are the files of the release. */
record InstallationHost(String id) {
    static InstallationHost start() throws Exception {
        // The shell reaps the processes that commands leave in the background.
        return new InstallationHost(
                output("docker", "run", "--detach", "--rm", "--network", "none", "--volume",
                        ReleaseFiles.folder() + ":/release:ro", "--workdir", "/release",
                        "eclipse-temurin:25-jre", "bash",
                        "-c", "sleep 1800 & wait"));
    }

    /** Runs a script as root, and returns its output. Each of its commands must succeed. */
    String shell(String script) throws Exception {
        return output("docker", "exec", id, "bash", "-ec", script);
    }

    Command.Ended attempt(String script) throws Exception {
        return ReleaseFiles.run("docker", "exec", id, "bash", "-ec", script);
    }

    void remove() throws Exception {
        output("docker", "rm", "--force", id);
    }
}
