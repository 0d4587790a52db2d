package io.tidemark.broker.registry.state;

import java.util.List;

/**
 * A request to change the registry. It may be decided several times, on newer images, until its records are appended to
 * exactly the log that they were decided on. Used by one thread at a time.
 *
 * @param <T> the result for the client
 */
@FunctionalInterface
public interface RegistryChange<T> {

    /**
     * The records of a change, if it needs any, and its result once they are committed.
     *
     * @param <T> the result for the client
     */
    record Decided<T>(List<RegistryRecord> records, T result) {}

    /** Decides the change, or refuses it by a {@link RegistryException}. */
    Decided<T> decide(RegistryImage image);

    /** Whether deciding it again after it has taken effect gives the same result, and no records. */
    default boolean isIdempotent() {
        return false;
    }

    /** Marks a change as {@linkplain #isIdempotent idempotent}. */
    static <T> RegistryChange<T> idempotent(RegistryChange<T> change) {
        return new RegistryChange<>() {
            @Override
            public Decided<T> decide(RegistryImage image) {
                return change.decide(image);
            }

            @Override
            public boolean isIdempotent() {
                return true;
            }
        };
    }
}
