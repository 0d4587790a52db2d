package io.tidemark.broker.console.web;

import org.jspecify.annotations.Nullable;

/** The navigation around a view. */
public record PageLayout(@Nullable MenuItem section, String title, View view, String user, int nodeId,
        boolean isReadOnly, boolean hasSession, String missingRights) implements View {}
