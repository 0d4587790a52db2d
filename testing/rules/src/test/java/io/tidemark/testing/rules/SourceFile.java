package io.tidemark.testing.rules;

/**
 * A text file of the project.
 *
 * @param path the path from the project's root, with slashes
 * @param text the content
 */
record SourceFile(String path, String text) {
    /** Whether it is part of the product and not of its tests. */
    boolean isMain() {
        return isProduct(path);
    }

    /** The simulator and the harnesses in {@code testing/} are main sources too, but only tests use them. */
    static boolean isProduct(String path) {
        return path.contains("/src/main/") && !path.startsWith("testing/") && !path.startsWith("common/sim/");
    }

    boolean isPackageInfo() {
        return path.endsWith("/package-info.java");
    }

    /** The number of lines. */
    int lineCount() {
        return (int) text.lines().count();
    }

    /** The number, from 1, of the line that contains the character at {@code position}. */
    int lineAt(int position) {
        int line = 1;
        for (int at = text.indexOf('\n'); at >= 0 && at < position; at = text.indexOf('\n', at + 1))
            line++;
        return line;
    }

    /** The position in the format {@code path:line}, which editors recognize. */
    String at(int position) {
        return path + ":" + lineAt(position);
    }

    /** The folder that contains it. */
    String folder() {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    /** The file name without the extension: for a Java source, the name of its type. */
    String name() {
        String file = path.substring(path.lastIndexOf('/') + 1);
        int dot = file.lastIndexOf('.');
        return dot < 0 ? file : file.substring(0, dot);
    }
}
