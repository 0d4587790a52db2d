package io.tidemark.common.config.key;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The keys of one section, in the order of their definitions; {@link KeyBuilder#doc} adds each. */
public final class KeyTable {
    private final String title;
    private final Scope scope;
    private final Status status;
    private final List<ConfigKey<?>> keys = new ArrayList<>();

    private KeyTable(String title, Scope scope, Status status) {
        this.title = title;
        this.scope = scope;
        this.status = status;
    }

    /** Creates a table of keys for a node's file. */
    static KeyTable ofNode(String title) {
        return new KeyTable(title, Scope.FILE, Status.ACCEPTED);
    }

    /** Creates a table of keys for topics. */
    static KeyTable ofTopic(String title) {
        return new KeyTable(title, Scope.TOPIC, Status.ACCEPTED);
    }

    /** Creates a table of keys for groups. */
    static KeyTable ofGroup(String title) {
        return new KeyTable(title, Scope.GROUP, Status.ACCEPTED);
    }

    /** Creates a table of keys for client metrics subscriptions. */
    static KeyTable ofClientMetrics(String title) {
        return new KeyTable(title, Scope.CLIENT_METRICS, Status.SERVED);
    }

    public String title() {
        return title;
    }

    public List<ConfigKey<?>> keys() {
        return Collections.unmodifiableList(keys);
    }

    void add(ConfigKey<?> key) {
        keys.add(key);
    }

    /** Starts a key without a default. */
    <T> KeyBuilder<T> key(String name, ValueType<T> type) {
        return new KeyBuilder<>(this, name, type, scope, status);
    }

    /** Starts a key that has no value unless it is set. */
    <T> KeyBuilder<Optional<T>> optional(String name, ValueType<T> type) {
        return key(name, type.optional()).defaultsTo(Optional.empty());
    }

    KeyBuilder<Boolean> flag(String name, boolean standard) {
        return key(name, ValueType.FLAG).defaultsTo(standard);
    }

    KeyBuilder<Double> decimal(String name, double standard) {
        return key(name, ValueType.DECIMAL).defaultsTo(standard);
    }

    KeyBuilder<String> text(String name, String standard) {
        return key(name, ValueType.TEXT).defaultsTo(standard);
    }

    KeyBuilder<List<String>> list(String name, String... standard) {
        return key(name, ValueType.LIST).defaultsTo(List.of(standard));
    }

    KeyBuilder<Integer> count(String name, int standard) {
        return key(name, ValueType.integers(Unit.NONE)).defaultsTo(standard);
    }

    KeyBuilder<Long> count(String name, long standard) {
        return key(name, ValueType.longs(Unit.NONE)).defaultsTo(standard);
    }

    KeyBuilder<Integer> bytes(String name, int standard) {
        return key(name, ValueType.integers(Unit.BYTES)).defaultsTo(standard);
    }

    KeyBuilder<Long> bytes(String name, long standard) {
        return key(name, ValueType.longs(Unit.BYTES)).defaultsTo(standard);
    }

    KeyBuilder<Integer> ms(String name, int standard) {
        return key(name, ValueType.integers(Unit.MILLISECONDS)).defaultsTo(standard);
    }

    KeyBuilder<Long> ms(String name, long standard) {
        return key(name, ValueType.longs(Unit.MILLISECONDS)).defaultsTo(standard);
    }
}
