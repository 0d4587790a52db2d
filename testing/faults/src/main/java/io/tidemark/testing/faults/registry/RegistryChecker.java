package io.tidemark.testing.faults.registry;

import io.tidemark.testing.faults.registry.RegistryOperation.Entry;
import io.tidemark.testing.faults.registry.RegistryOperation.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Checks a history in which no subject is used again after a permanent deletion, since its versions would start again.
 */
final class RegistryChecker {
    private final List<RegistryOperation> history;
    private final List<String> findings = new ArrayList<>();

    private RegistryChecker(List<RegistryOperation> history) {
        this.history = history;
    }

    /** Returns a sentence for each broken promise, with its count and first example. */
    static List<String> check(List<RegistryOperation> history) {
        RegistryChecker checker = new RegistryChecker(history);
        checker.report("a schema id was seen for two schemas", checker.conflicts(Entry::id, Entry::schema));
        checker.report("a version was seen with two schema ids", checker.conflicts(Entry::place, Entry::id));
        checker.report("an acknowledged schema id was not found",
                checker.missing(Kind.READ_ID, Kind.HARD_DELETE, Entry::id));
        checker.report("an acknowledged version was not found",
                checker.missing(Kind.READ_VERSION, Kind.SOFT_DELETE, Entry::place));
        checker.report("the registry refused a valid request",
                history.stream().filter(RegistryChecker::isRefused).map(Object::toString).toList());
        return checker.findings;
    }

    private static boolean isRefused(RegistryOperation operation) {
        return !operation.isOk() && !operation.isUnknown()
                && (operation.kind() == Kind.REGISTER || operation.status() != RegistryOperation.NOT_FOUND);
    }

    private void report(String promise, List<String> examples) {
        if (!examples.isEmpty())
            findings.add(promise + ", " + examples.size() + " times: " + examples.getFirst());
    }

    /** Finds successful operations with the same key and different values. */
    private List<String> conflicts(Function<Entry, Object> key, Function<Entry, Object> value) {
        Map<Object, RegistryOperation> first = new HashMap<>();
        List<String> examples = new ArrayList<>();
        for (RegistryOperation each : history) {
            RegistryOperation other = each.isOk() ? first.putIfAbsent(key.apply(each.entry()), each) : null;
            if (other != null && !value.apply(other.entry()).equals(value.apply(each.entry())))
                examples.add(other + "; and " + each);
        }
        return examples;
    }

    /** Finds reads of nothing that began after a registration was acknowledged, and ended before any deletion began. */
    private List<String> missing(Kind read, Kind deletion, Function<Entry, Object> key) {
        Map<Object, Long> acknowledged = new HashMap<>();
        Map<Object, Long> deleted = new HashMap<>();
        for (RegistryOperation each : history) {
            if (each.kind() == Kind.REGISTER && each.isOk())
                acknowledged.merge(key.apply(each.entry()), each.endNanos(), Math::min);
            if (each.kind() == deletion && (each.isOk() || each.isUnknown()))
                deleted.merge(key.apply(each.entry()), each.startNanos(), Math::min);
        }
        return history.stream()
                .filter(each -> each.kind() == read && each.status() == RegistryOperation.NOT_FOUND)
                .filter(each -> each.startNanos() >= acknowledged.getOrDefault(key.apply(each.entry()),
                        Long.MAX_VALUE)
                        && each.endNanos() < deleted.getOrDefault(key.apply(each.entry()), Long.MAX_VALUE))
                .map(Object::toString).toList();
    }
}
