package io.tidemark.deploy.node;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.system.OsDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A process on this machine that runs a node, found by its command line.
 *
 * @param file the node's {@code server.properties}
 * @param overrides the values of {@code --override}
 */
record RunningNode(ProcessHandle process, Path home, Path file, Map<String, String> overrides) {
    private static final String OVERRIDE = "--override";
    /** With plug-ins the launcher names this class instead of the jar. */
    private static final String MAIN_CLASS = "io.tidemark.deploy.Tidemark";

    /** The nodes of an installation that the current user runs. */
    static List<RunningNode> of(Path home) {
        Optional<String> user = ProcessHandle.current().info().user();
        return ProcessHandle.allProcesses().filter(process -> process.info().user().equals(user))
                .flatMap(process -> process.info().arguments()
                        .flatMap(arguments -> parse(process, home, Arrays.asList(arguments))).stream())
                .toList();
    }

    /** Reads the command line of a JVM: its flags, the program, {@code node}, the file and overrides. */
    static Optional<RunningNode> parse(ProcessHandle process, Path home, List<String> arguments) {
        int program = Math.max(arguments.indexOf("-jar") + 1, arguments.indexOf(MAIN_CLASS));
        if (program == 0 || !arguments.subList(0, program).contains("-Dtidemark.home=" + home)
                || arguments.size() < program + 3 || !arguments.get(program + 1).equals(NodeCommand.NAME))
            return Optional.empty();
        String file = "";
        Map<String, String> overrides = new HashMap<>();
        for (int i = program + 2; i < arguments.size(); i++) {
            if (!arguments.get(i).equals(OVERRIDE)) {
                file = arguments.get(i);
            } else if (i + 1 < arguments.size()) {
                i++;
                String[] setting = arguments.get(i).split("=", 2);
                overrides.put(setting[0], setting[setting.length - 1]);
            }
        }
        return Optional.of(new RunningNode(process, home, Path.of(file), overrides));
    }

    /** Reads the node's configuration; a relative path begins in the process's working directory. */
    NodeConfig config() throws CommandException {
        Path proc = Path.of("/proc", Long.toString(process.pid()));
        try {
            return new ConfigLoader(OsDisk.INSTANCE, home, environment(proc))
                    .load(proc.resolve("cwd").resolve(file), overrides).config();
        } catch (ConfigException e) {
            throw new CommandException("It is not known which node process " + process.pid() + " runs: "
                    + e.getMessage(), e);
        }
    }

    /** The variables that the node's placeholders refer to; those of this process where the system hides them. */
    private static Map<String, String> environment(Path proc) {
        try {
            String block = new String(Files.readAllBytes(proc.resolve("environ")), StandardCharsets.UTF_8);
            return Arrays.stream(block.split("\0")).map(entry -> entry.split("=", 2))
                    .filter(pair -> pair.length == 2)
                    .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, _) -> first));
        } catch (IOException e) {
            return System.getenv();
        }
    }

    /** Whether the node has exactly these roles, which are separated by commas. */
    boolean hasRoles(String roles) throws CommandException {
        Set<String> own = config().roles().stream().map(role -> role.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
        return own.equals(Arrays.stream(roles.split(",")).map(String::strip).collect(Collectors.toSet()));
    }
}
