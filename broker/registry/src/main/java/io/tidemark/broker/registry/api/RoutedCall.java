package io.tidemark.broker.registry.api;

import io.tidemark.broker.http.HttpCall;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.SubjectName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A call with its route.
 *
 * @param context the one that the prefix {@code /contexts/NAME} of the path selects
 * @param path without that prefix
 */
record RoutedCall(HttpCall call, RegistryRoute route, Optional<String> context, List<String> path) {

    static RoutedCall of(HttpCall call, List<RegistryRoute> routes) {
        List<String> path = withoutContext(call.path());
        Optional<String> context = path.size() < call.path().size()
                ? Optional.of(contextName(call.path().get(1))) : Optional.empty();
        List<RegistryRoute> matching = routes.stream().filter(each -> each.matches(path)).toList();
        if (matching.isEmpty())
            throw RegistryError.UNKNOWN_ROUTE.exception("The schema registry has no such path.");
        return matching.stream().filter(each -> each.method().equals(call.method())).findFirst()
                .map(route -> new RoutedCall(call, route, context, path))
                .orElseThrow(() -> RegistryError.METHOD_NOT_ALLOWED
                        .exception("This path has only " + matching + "."));
    }

    /** Returns the methods that the path of a call has. */
    static Stream<String> methods(HttpCall call, List<RegistryRoute> routes) {
        return routes.stream().filter(each -> each.matches(withoutContext(call.path())))
                .map(RegistryRoute::method);
    }

    private static List<String> withoutContext(List<String> path) {
        return path.size() > 2 && path.getFirst().equals("contexts") ? path.subList(2, path.size()) : path;
    }

    private static String contextName(String segment) {
        String name = segment.replace(":", "");
        return name.startsWith(".") ? name : "." + name;
    }

    /** Returns the segment of the path where the route has a variable; empty if it has none of that name. */
    String variable(String name) {
        int index = route.pattern().indexOf("{" + name + "}");
        return index < 0 ? "" : path.get(index);
    }

    List<String> parameters(String name) {
        return call.query().getOrDefault(name, List.of());
    }

    boolean flag(String name) {
        return parameters(name).stream().limit(1).anyMatch(Boolean::parseBoolean);
    }

    /** Parses a subject of the request. */
    SubjectName subject(String text) {
        return SubjectName.parse(text, context.orElse(SubjectName.DEFAULT_CONTEXT));
    }
}
