package io.tidemark.broker.share.api;

import io.tidemark.broker.api.ApiRequest;
import java.util.function.Predicate;

/** Tells which topics the client of a request may read. Safe on any thread. */
@FunctionalInterface
public interface TopicReadRights {
    /** Without an authorizer, every client may read every topic. */
    TopicReadRights ALL = _ -> _ -> true;

    /** Returns whether the client may read a topic with this name. */
    Predicate<String> of(ApiRequest<?> request);
}
