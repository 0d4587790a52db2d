package io.tidemark.testing.rules;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds bodies without braces that are not indented further than their statement. The formatter lays out an {@code if}
 * within a loop without braces that way.
 */
final class MisleadingIndentation extends TreeScanner<Void, Void> {
    private final ParsedSource source;
    private final List<String> found = new ArrayList<>();

    private MisleadingIndentation(ParsedSource source) {
        this.source = source;
    }

    /** Returns the path and line of each such body. */
    static List<String> in(ParsedSource source) {
        MisleadingIndentation scanner = new MisleadingIndentation(source);
        scanner.scan(source.unit(), null);
        return scanner.found;
    }

    @Override
    public Void scan(Tree tree, Void unused) {
        StatementTree body = switch (tree) {
            case IfTree branch -> branch.getThenStatement();
            case ForLoopTree loop -> loop.getStatement();
            case EnhancedForLoopTree loop -> loop.getStatement();
            case WhileLoopTree loop -> loop.getStatement();
            case null, default -> null;
        };
        if (body != null && !(body instanceof BlockTree) && lineStart(body) != lineStart(tree)
                && indentation(body) <= indentation(tree))
            found.add(source.at(body));
        return super.scan(tree, null);
    }

    private int lineStart(Tree tree) {
        return source.file().text().lastIndexOf('\n', source.start(tree)) + 1;
    }

    private int indentation(Tree tree) {
        String before = source.file().text().substring(lineStart(tree), source.start(tree));
        return before.length() - before.stripLeading().length();
    }
}
