package io.tidemark.sim.mutation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Function;

/**
 * Finds inserted bugs that no longer apply to the source. It compiles nothing, so the quick tests can check the bugs
 * that only campaigns run.
 */
public final class StaleChanges {
    private StaleChanges() {}

    /** Fails with a line for each bug whose change does not apply, which names the bug, the file and the text. */
    public static <T> void requireNone(List<T> bugs, Function<T, SourceChange> change) throws IOException {
        List<String> stale = new ArrayList<>();
        for (T bug : bugs) {
            try {
                var _ = change.apply(bug).source();
            } catch (IllegalStateException e) {
                stale.add("\"" + bug + "\": " + e.getMessage());
            } catch (NoSuchElementException e) {
                stale.add("\"" + bug + "\": the mutation that it refers to was renamed or removed");
            }
        }
        if (!stale.isEmpty())
            throw new AssertionError(
                    "Adapt these inserted bugs to the source:\n" + String.join("\n", stale));
    }
}
