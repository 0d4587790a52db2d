package io.tidemark.testing.rules;

/**
 * The size of a package, a file or a method, and the size from which it deserves a second look.
 *
 * @param name a path, or a path, '#' and a method's signature
 */
record Size(String name, int value, int guideline, String unit) {
    private static final int PACKAGE_FILES = 40;
    private static final int FILE_LINES = 500;
    private static final int METHOD_LINES = 30;
    private static final int TEST_METHOD_LINES = 60;

    static Size ofPackage(String folder, int files) {
        return new Size(folder, files, PACKAGE_FILES, "files");
    }

    static Size ofFile(SourceFile file) {
        return new Size(file.path(), file.lineCount(), FILE_LINES, "lines");
    }

    static Size ofMethod(SourceFile file, String signature, int lines) {
        return new Size(file.path() + "#" + signature, lines,
                file.isMain() ? METHOD_LINES : TEST_METHOD_LINES,
                "lines");
    }

    /** The size as a multiple of the guideline. */
    double ratio() {
        return (double) value / guideline;
    }

    @Override
    public String toString() {
        return "%d %s, above %d: %s".formatted(value, unit, guideline, name);
    }
}
