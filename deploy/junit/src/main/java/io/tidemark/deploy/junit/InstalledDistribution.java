package io.tidemark.deploy.junit;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the distribution and a Java for it, and builds the command that runs a node. */
record InstalledDistribution(Path home, Optional<Path> javaHome) {
    private static final int NODE_JAVA_RELEASE = 25;
    /** A small JVM that starts quickly, and leaves no file outside its working directory when it is killed. */
    private static final String JVM_FLAGS = "-Xmx256m -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Djava.io.tmpdir=.";

    static InstalledDistribution find() throws IOException {
        Optional<Path> home = configured("tidemark.home", "TIDEMARK_HOME", "bin/tidemark");
        Optional<Path> javaHome = configured("tidemark.java.home", "TIDEMARK_JAVA_HOME", "bin/java");
        if (javaHome.isEmpty() && Runtime.version().feature() >= NODE_JAVA_RELEASE)
            javaHome = Optional.of(Path.of(System.getProperty("java.home")));
        return new InstalledDistribution(home.isPresent() ? home.get() : search(), javaHome);
    }

    ProcessBuilder nodeCommand(NodeLayout node) {
        ProcessBuilder command = Reaper.command(home.resolve("bin/tidemark").toString(), "node",
                node.properties().toString());
        command.environment().put("TIDEMARK_OPTS", JVM_FLAGS);
        javaHome.ifPresent(java -> command.environment().put("JAVA_HOME", java.toString()));
        return command.directory(node.directory().toFile())
                .redirectOutput(Redirect.appendTo(node.log().toFile()));
    }

    /** The launcher's own remedy for a missing Java, JAVA_HOME, would change the Java of the application's build. */
    static String remedyFor(String log) {
        return log.contains("tidemark: needs Java")
                ? " Set tidemark.java.home or TIDEMARK_JAVA_HOME to a Java "
                        + NODE_JAVA_RELEASE + " for the nodes; the tests can stay on theirs."
                : "";
    }

    private static Optional<Path> configured(String property, String variable, String program)
            throws IOException {
        boolean hasProperty = !System.getProperty(property, "").isEmpty();
        String value = hasProperty ? System.getProperty(property) : System.getenv(variable);
        if (value == null || value.isEmpty())
            return Optional.empty();
        Path directory = Path.of(value).toAbsolutePath();
        if (!Files.isExecutable(directory.resolve(program)))
            throw new IOException((hasProperty ? property : variable) + " is " + directory
                    + ", which has no executable " + program);
        return Optional.of(directory);
    }

    /** Looks around this jar, then around each launcher on the PATH. Both are in a folder of the distribution. */
    private static Path search() throws IOException {
        List<Path> files = new ArrayList<>();
        ownJar().ifPresent(files::add);
        for (String directory : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
            files.add(Path.of(directory, "tidemark"));
        for (Path file : files) {
            if (!Files.isRegularFile(file))
                continue;
            Path home = file.toRealPath().resolve("../..").normalize();
            if (Files.exists(home.resolve("lib/tidemark.jar")))
                return home;
        }
        throw new IOException("Found no distribution. Set the system property tidemark.home or the variable "
                + "TIDEMARK_HOME to the unpacked archive, or to deploy/target/tidemark of a built checkout");
    }

    private static Optional<Path> ownJar() {
        CodeSource source = InstalledDistribution.class.getProtectionDomain().getCodeSource();
        if (source == null || source.getLocation() == null
                || !source.getLocation().getProtocol().equals("file"))
            return Optional.empty();
        try {
            return Optional.of(Path.of(source.getLocation().toURI()));
        } catch (URISyntaxException unescaped) {
            return Optional.of(Path.of(source.getLocation().getPath()));
        }
    }
}
