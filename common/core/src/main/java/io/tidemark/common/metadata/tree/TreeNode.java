package io.tidemark.common.metadata.tree;

import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A named node of a tree, with children, a text, or both.
 *
 * @param name the name, unique among the siblings
 * @param text the content in one line; empty for a folder
 * @param lister creates the children, in their order, for each call of {@link #children}
 */
public record TreeNode(String name, String text, Supplier<Stream<TreeNode>> lister) {
    static TreeNode leaf(String name, String text) {
        return new TreeNode(name, text, Stream::empty);
    }

    static TreeNode folder(String name, Supplier<Stream<TreeNode>> children) {
        return new TreeNode(name, "", children);
    }

    public Stream<TreeNode> children() {
        return lister.get();
    }

    /** The node at this path, such as {@code topics/orders/0}; "" and "/" are this node. */
    public Optional<TreeNode> find(String path) {
        String rest = path.startsWith("/") ? path.substring(1) : path;
        if (rest.isEmpty())
            return Optional.of(this);
        return children().filter(child -> child.isOn(rest))
                .flatMap(child -> child.find(rest.substring(child.name.length())).stream())
                .findFirst();
    }

    /** Compares whole names instead of splitting the path, since names of groups and users may contain slashes. */
    private boolean isOn(String path) {
        return path.startsWith(name) && (path.length() == name.length() || path.charAt(name.length()) == '/');
    }
}
