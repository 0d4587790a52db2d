package io.tidemark.deploy.metadata;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.ConfigRedactor;
import io.tidemark.common.metadata.tree.ImageTree;
import io.tidemark.common.metadata.tree.TreeNode;
import io.tidemark.common.system.OsDisk;
import io.tidemark.controller.inspect.LoadedMetadata;
import io.tidemark.controller.inspect.UnreadableMetadata;
import io.tidemark.deploy.output.FileCommand;
import io.tidemark.deploy.output.InspectedPath;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the cluster's metadata as a tree. */
@Command(name = "metadata", description = "Shows the cluster's metadata (topics, brokers, configs ...) as a tree, from a "
        + "snapshot or from a controller's directory with its log. Read-only, and safe while a "
        + "node runs. Exit code: 0 complete, 1 incomplete.", footer = {"", "Example:",
            "  tidemark metadata data --path topics/orders"})
public final class MetadataCommand extends FileCommand {
    private static final int EXIT_NOT_ALL = 1;

    @Parameters(paramLabel = "FILE_OR_DIR", description = "A snapshot's file (image) or directory (snapshot_N), a "
            + "controller's directory (__cluster_metadata-0), or the log directory that it lies in.")
    private Path path;

    @Option(names = "--path", paramLabel = "PATH", defaultValue = "", description = "Show this subtree, such as topics/orders.")
    private String place;

    @Option(names = "--depth", paramLabel = "N", description = "Show N levels of the subtree (default: all).")
    private int depth = Integer.MAX_VALUE;

    @Option(names = "--json", description = "One JSON object per line: what was read, then each node of the tree.")
    private boolean json;

    @Override
    protected int run() throws CommandException, IOException {
        if (depth < 0)
            throw usageError("--depth must be at least 0");
        InspectedPath inspectedPath = InspectedPath.of(path);
        LoadedMetadata loadedMetadata = read(inspectedPath);
        TreeNode root = ImageTree.of(loadedMetadata.image(), ConfigRedactor::redact);
        TreeNode node = root.find(place).orElseThrow(
                () -> new CommandException("There is nothing at '" + place + "' in " + inspectedPath.path()));
        TreeReport report = json ? new TreeReport.AsJson(out()) : new TreeReport.AsText(out());
        report.source(inspectedPath.path(), loadedMetadata);
        report.walk(place.startsWith("/") ? place.substring(1) : place, node, 0, depth);
        report.end(loadedMetadata);
        return loadedMetadata.problem().isPresent() ? EXIT_NOT_ALL : 0;
    }

    private static LoadedMetadata read(InspectedPath inspectedPath) throws CommandException, IOException {
        try {
            return inspectedPath.isDirectory()
                    ? LoadedMetadata.ofDirectory(OsDisk.INSTANCE, inspectedPath.path())
                    : LoadedMetadata.ofFile(OsDisk.INSTANCE, inspectedPath.path());
        } catch (UnreadableMetadata e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        } catch (OutOfMemoryError e) {
            // The metadata that was read is unreachable here, so there is memory again.
            throw new CommandException(
                    "The metadata in " + inspectedPath.path() + " needs more memory than this command "
                            + "has; TIDEMARK_OPTS=-Xmx" + (Runtime.getRuntime().maxMemory() >> 19)
                            + "m gives it twice as much");
        }
    }
}
