package io.tidemark.deploy.storage;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.NodeConfig;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the options about a new cluster's controllers with the node's file, which alone determines them: the
 * controllers that the file names form the cluster once they run.
 */
final class QuorumCheck {
    /** {@code ID@HOST:PORT}, and the directory id that Kafka's tool requires. */
    private static final Pattern CONTROLLER = Pattern.compile("\\d+@(.+?:\\d+)(?::[\\w-]+)?");

    private QuorumCheck() {}

    /**
     * Checks the options.
     *
     * @return a note for the operator, if an option has no effect
     * @throws CommandException if the cluster would get other controllers than the options say
     */
    static Optional<String> check(NodeConfig config, boolean standalone, @Nullable String initialControllers)
            throws CommandException {
        if (standalone && !config.roles().contains(NodeConfig.Role.CONTROLLER))
            throw new CommandException(
                    "--standalone is for a controller, which this node is not; format brokers without it");
        Set<String> ofFile = controllers(config);
        if (initialControllers != null) {
            Set<String> wanted = parse(initialControllers);
            if (!wanted.equals(ofFile))
                throw new CommandException(
                        "The node's file names other controllers than --initial-controllers; set"
                                + " controller.quorum.bootstrap.servers=" + String.join(",", wanted)
                                + " in it");
        }
        return standalone && ofFile.size() > 1
                ? Optional.of("--standalone has no effect: the node's file names " + ofFile.size()
                        + " controllers, which form the cluster once all of them run.")
                : Optional.empty();
    }

    /** The addresses of the controllers that the file names. */
    private static Set<String> controllers(NodeConfig config) {
        return config.voters().isEmpty()
                ? config.bootstrapServers().stream().map(each -> each.getHostString() + ":" + each.getPort())
                        .collect(Collectors.toCollection(TreeSet::new))
                : config.voters().stream().map(each -> each.host() + ":" + each.port())
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> parse(String controllers) throws CommandException {
        Set<String> addresses = new TreeSet<>();
        for (String each : controllers.split(",")) {
            Matcher parts = CONTROLLER.matcher(each.strip());
            if (!parts.matches())
                throw new CommandException("'" + each
                        + "' is not a controller; --initial-controllers takes ID@HOST:PORT:DIRECTORY, several "
                        + "with commas");
            addresses.add(parts.group(1));
        }
        return addresses;
    }
}
