package io.tidemark.deploy.metadata;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.metadata.tree.TreeNode;
import io.tidemark.controller.inspect.LoadedMetadata;
import io.tidemark.deploy.output.FindingJson;
import io.tidemark.deploy.output.InspectedText;
import io.tidemark.replication.inspect.Finding;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The output for metadata: its source, then the nodes of its tree. */
abstract sealed class TreeReport {
    private static final int NODES_PER_READER_CHECK = 1024;

    final PrintWriter out;
    private int nodes;
    private boolean readerIsGone;

    private TreeReport(PrintWriter out) {
        this.out = out;
    }

    /**
     * Reports a node and those below it, until the process that reads the output has ended.
     *
     * @param maxDepth how many levels below the first node are shown
     */
    final void walk(String path, TreeNode node, int depth, int maxDepth) {
        node(path, node, depth);
        if (++nodes % NODES_PER_READER_CHECK == 0)
            readerIsGone = out.checkError();
        if (depth == maxDepth)
            return;
        Iterator<TreeNode> children = node.children().iterator();
        while (!readerIsGone && children.hasNext()) {
            TreeNode child = children.next();
            walk(path.isEmpty() ? child.name() : path + "/" + child.name(), child, depth + 1, maxDepth);
        }
    }

    /** Reports the source. */
    abstract void source(Path path, LoadedMetadata loadedMetadata);

    /**
     * Reports a node of the tree.
     *
     * @param path from the root
     * @param depth below the first node that is shown
     */
    abstract void node(String path, TreeNode node, int depth);

    /** Called after the last node. */
    abstract void end(LoadedMetadata loadedMetadata);

    /** Prints text. */
    static final class AsText extends TreeReport {
        AsText(PrintWriter out) {
            super(out);
        }

        @Override
        void source(Path path, LoadedMetadata loadedMetadata) {
            out.println(InspectedText.safe(path.toString()) + ": " + origin(path, loadedMetadata));
            for (Finding note : loadedMetadata.notes())
                out.println("note: " + InspectedText.finding(note, path));
        }

        private static String origin(Path path, LoadedMetadata loadedMetadata) {
            return loadedMetadata.snapshot().map(
                    file -> snapshot(path, file) + ", up to offset " + (loadedMetadata.snapshotEnd() - 1)
                            + after(
                                    loadedMetadata, ", and ", " of the log after it"))
                    .orElse("the log from its beginning" + after(loadedMetadata, ": ", ""));
        }

        private static String snapshot(Path path, Path file) {
            return file.equals(path) ? "a snapshot"
                    : "the snapshot " + InspectedText.safe(path.relativize(file).toString());
        }

        private static String after(LoadedMetadata loadedMetadata, String before, String behind) {
            if (loadedMetadata.entries() == 0)
                return "";
            String entries = loadedMetadata.entries() == 1 ? "1 entry"
                    : ConsoleText.number(loadedMetadata.entries()) + " entries";
            String ignored = loadedMetadata.ignored() == 0 ? ""
                    : " (" + ConsoleText.number(loadedMetadata.ignored())
                            + " ignored, not following the one before)";
            return before + entries + ignored + behind + ", up to offset "
                    + (loadedMetadata.image().endOffset() - 1)
                    + "; the last ones may not be committed, and could still be replaced";
        }

        @Override
        void node(String path, TreeNode node, int depth) {
            String text = node.text().isEmpty() ? "" : ": " + node.text();
            out.println("  ".repeat(depth) + InspectedText.safeLine(node.name() + text));
        }

        @Override
        void end(LoadedMetadata loadedMetadata) {
            loadedMetadata.problem()
                    .ifPresent(problem -> out.println("PROBLEM: this is the cluster before offset "
                            + loadedMetadata.image().endOffset() + ", since " + InspectedText.safe(problem)));
        }
    }

    /** Prints JSON, one object a line. */
    static final class AsJson extends TreeReport {
        private final JsonLines json;

        AsJson(PrintWriter out) {
            super(out);
            this.json = new JsonLines(out);
        }

        @Override
        void source(Path path, LoadedMetadata loadedMetadata) {
            record Source(String type, Path path, Optional<Path> snapshot, long snapshotEndOffset,
                    long entries, long ignoredEntries, boolean mayBeUncommitted, @Nullable String clusterId,
                    long endOffset, int epoch, Optional<String> problem, List<FindingJson> notes) {}
            json.write(new Source("source", path, loadedMetadata.snapshot(), loadedMetadata.snapshotEnd(),
                    loadedMetadata.entries(), loadedMetadata.ignored(), loadedMetadata.entries() > 0,
                    loadedMetadata.image().clusterId(), loadedMetadata.image().endOffset(),
                    loadedMetadata.image().epoch(), loadedMetadata.problem(),
                    FindingJson.of(loadedMetadata.notes())));
        }

        @Override
        void node(String path, TreeNode node, int depth) {
            record Line(String type, String path, String name, String text) {}
            json.write(new Line("node", path, node.name(), node.text()));
        }

        @Override
        void end(LoadedMetadata loadedMetadata) {
            // Problems are in the first line.
        }
    }
}
