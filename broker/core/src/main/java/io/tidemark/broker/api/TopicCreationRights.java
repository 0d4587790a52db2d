package io.tidemark.broker.api;

import java.util.function.Predicate;

/** Tells which topics may be created for the client of a request. Safe on any thread. */
@FunctionalInterface
public interface TopicCreationRights {
    /** Without an authorizer, every client may create every topic. */
    TopicCreationRights ALL = _ -> _ -> true;

    /** Returns whether the client may create a topic with this name. */
    Predicate<String> of(ApiRequest<?> request);
}
