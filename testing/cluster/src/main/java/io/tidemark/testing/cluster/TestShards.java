package io.tidemark.testing.cluster;

import java.util.Optional;

/**
 * Chooses the number of shards for the nodes of a test on the distribution, which would otherwise follow the machine.
 * About half of the test classes get 4 and the others 1, by a hash of the class's name, so each always gets the same.
 * {@code -Dshards=N} gives N to all. Outside a test, as in a benchmark, the nodes keep their default.
 */
final class TestShards {
    private static final String KEY = "num.shards=";
    private static final int SEVERAL = 4;

    private TestShards() {}

    /** Adds the number to the lines of a node's properties file, unless they have one. */
    static String addTo(String settings) {
        if (settings.contains(KEY))
            return settings;
        return Optional.ofNullable(Integer.getInteger("shards"))
                .or(() -> callingTest().map(name -> name.hashCode() % 2 == 0 ? SEVERAL : 1))
                .map(shards -> KEY + shards + "\n" + settings).orElse(settings);
    }

    private static Optional<String> callingTest() {
        return StackWalker.getInstance().walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                .filter(name -> name.endsWith("IT")).reduce((_, outer) -> outer));
    }
}
