package io.tidemark.broker.console.web;

import io.tidemark.common.admin.CommandException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The handlers of all pages and actions. Filled once, and only read afterwards. */
public final class Routes {
    /** Serves a visit. The message of its exception is shown to the user. */
    @FunctionalInterface
    public interface PageHandler {
        PageResult handle(Visit visit) throws CommandException;
    }

    public record RouteName(String method, String path) {}

    private final Map<RouteName, PageHandler> handlers = new LinkedHashMap<>();

    /** Adds a GET, which must change nothing. */
    public void page(String path, PageHandler handler) {
        add(new RouteName("GET", path), handler);
    }

    /** Adds a POST, which a read-only console refuses. */
    public void action(String path, PageHandler handler) {
        add(new RouteName("POST", path), handler);
    }

    private void add(RouteName name, PageHandler handler) {
        if (handlers.put(name, handler) != null)
            throw new IllegalArgumentException("duplicate handler for " + name);
    }

    public List<RouteName> names() {
        return List.copyOf(handlers.keySet());
    }

    @Nullable
    PageHandler find(String method, String path) {
        return handlers.get(new RouteName(method, path));
    }
}
