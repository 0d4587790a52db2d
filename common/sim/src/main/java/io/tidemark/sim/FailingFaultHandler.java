package io.tidemark.sim;

import io.tidemark.common.port.FaultHandler;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Throws on a broken invariant, and records it in case another thread or a broad catch swallowed the error: a test ends
 * with {@link #assertNothingBroken}. Safe on any thread.
 */
public final class FailingFaultHandler implements FaultHandler {
    private final List<BrokenInvariant> broken = new CopyOnWriteArrayList<>();

    @Override
    public RuntimeException handleFault(String sentence, @Nullable Throwable cause) {
        BrokenInvariant error = new BrokenInvariant(sentence, cause);
        broken.add(error);
        throw error;
    }

    /** The broken invariants, in the order of the reports. */
    public List<BrokenInvariant> reported() {
        return List.copyOf(broken);
    }

    /** Throws the first broken invariant, if there is one. */
    public void assertNothingBroken() {
        if (!broken.isEmpty())
            throw broken.getFirst();
    }
}
