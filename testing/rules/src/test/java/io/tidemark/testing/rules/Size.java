package io.tidemark.testing.rules;

/**
 * The length of a file or a method.
 *
 * @param name a file's path, or a path, '#' and a method's signature
 * @param lines the number of lines
 */
record Size(String name, int lines) {
    private static final int FILE_LINES = 500;
    private static final int METHOD_TARGET_LINES = 30;
    private static final int METHOD_LINES = 60;

    boolean isMethod() {
        return name.indexOf('#') >= 0;
    }

    private boolean isMain() {
        return SourceFile.isProduct(name);
    }

    /** The limit above which the ratchet must list it. Test methods may be longer. */
    int limit() {
        if (!isMethod())
            return FILE_LINES;
        return isMain() ? METHOD_TARGET_LINES : METHOD_LINES;
    }

    /** The limit that no exception can exceed. */
    int hardLimit() {
        return isMethod() && isMain() ? METHOD_LINES : Integer.MAX_VALUE;
    }

    @Override
    public String toString() {
        return lines + " " + name;
    }
}
