package io.tidemark.broker.console.web;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The address of a page, relative to any other. Names are parameters, since a path cannot hold "..". Immutable. */
public record Href(String route, SortedMap<String, String> parameters) {
    public static Href to(String route) {
        return new Href(route, Collections.emptySortedMap());
    }

    /** Returns the address of a request, with the first value of each parameter. */
    public static Href of(String route, Map<String, List<String>> query) {
        SortedMap<String, String> parameters = new TreeMap<>();
        query.forEach((name, values) -> parameters.put(name, values.getFirst()));
        return new Href(route, parameters);
    }

    public static Href topic(String name) {
        return to("topic").with("name", name);
    }

    public static Href group(String name) {
        return to("group").with("name", name);
    }

    public Href with(String name, Object value) {
        SortedMap<String, String> all = new TreeMap<>(parameters);
        all.put(name, value.toString());
        return new Href(route, all);
    }

    public Href without(String name) {
        SortedMap<String, String> rest = new TreeMap<>(parameters);
        rest.remove(name);
        return new Href(route, rest);
    }

    public String url() {
        return parameters.isEmpty() ? route : route + "?" + query();
    }

    public String query() {
        return parameters.entrySet().stream()
                .map(each -> encode(each.getKey()) + "=" + encode(each.getValue()))
                .collect(Collectors.joining("&"));
    }

    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
