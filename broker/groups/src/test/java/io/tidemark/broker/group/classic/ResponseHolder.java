package io.tidemark.broker.group.classic;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the response to one request. A second response fails the test.
 *
 * @param <T> the response
 */
final class ResponseHolder<T> implements Consumer<T> {
    private @Nullable T answer;

    @Override
    public void accept(T response) {
        if (answer != null)
            throw new AssertionError("answered twice: " + answer + ", " + response);
        answer = response;
    }

    boolean isPresent() {
        return answer != null;
    }

    T get() {
        if (answer == null)
            throw new AssertionError("not answered");
        return answer;
    }
}
