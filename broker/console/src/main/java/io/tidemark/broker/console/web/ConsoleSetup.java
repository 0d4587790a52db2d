package io.tidemark.broker.console.web;

import io.tidemark.broker.http.HttpApplication;
import io.tidemark.common.port.Clock;

/**
 * What is the same for all calls of a node's console.
 *
 * @param listener by whose rules users log in
 */
public record ConsoleSetup(int nodeId, String listener, boolean isReadOnly, long heapBytes,
        HttpApplication registry, Clock clock) {}
