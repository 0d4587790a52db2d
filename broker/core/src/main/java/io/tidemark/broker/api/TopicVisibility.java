package io.tidemark.broker.api;

import java.util.function.Predicate;

/** Tells which topics the client of a request may know of. Safe on any thread. */
@FunctionalInterface
public interface TopicVisibility {
    /** Without an authorizer, every client may know of every topic. */
    TopicVisibility ALL = _ -> _ -> true;

    /** Returns whether the client may know of a topic with this name. */
    Predicate<String> of(ApiRequest<?> request);
}
