package io.tidemark.broker.api;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tells for which topics the client of a request has a certain right. Safe on any thread. */
@FunctionalInterface
public interface TopicRights {
    /** Returns whether the client has the right for a topic with this name, as far as that is known without waiting. */
    Predicate<String> of(ApiRequest<?> request);

    /**
     * Finds the client's right for some topics, at once unless the authorizer is a plug-in. Handlers call this.
     *
     * @param topics evaluated by the calling thread, if at all
     * @param then runs on the calling thread or on the connection's shard; gets nothing if the plug-in has failed
     */
    default void resolve(ApiRequest<?> request, Supplier<Stream<String>> topics,
            Consumer<Optional<Predicate<String>>> then) {
        then.accept(Optional.of(of(request)));
    }
}
