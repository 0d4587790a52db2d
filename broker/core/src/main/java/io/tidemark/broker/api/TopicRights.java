package io.tidemark.broker.api;

import java.util.function.Predicate;

/** Tells for which topics the client of a request has a certain right. Safe on any thread. */
@FunctionalInterface
public interface TopicRights {
    /** Returns whether the client has the right for a topic with this name. */
    Predicate<String> of(ApiRequest<?> request);
}
