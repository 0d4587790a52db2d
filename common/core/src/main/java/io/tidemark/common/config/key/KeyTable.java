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
    public static KeyTable ofNode(String title) {
        return new KeyTable(title, Scope.FILE, Status.NO_EFFECT);
    }

    /** Creates a table of keys for topics. */
    static KeyTable ofTopic(String title) {
        return new KeyTable(title, Scope.TOPIC, Status.NO_EFFECT);
    }

    /** Creates a table of keys for groups. */
    public static KeyTable ofGroup(String title) {
        return new KeyTable(title, Scope.GROUP, Status.NO_EFFECT);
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

    Scope scope() {
        return scope;
    }

    /** Appends keys. A feature lists keys of this package in its own section this way. */
    public void include(ConfigKey<?>... more) {
        Collections.addAll(keys, more);
    }

    /** Starts a key without a default. */
    public <T> KeyBuilder<T> key(String name, ValueType<T> type) {
        return new KeyBuilder<>(this, name, type, scope, status);
    }

    /** Starts a key that has no value unless it is set. */
    public <T> KeyBuilder<Optional<T>> optional(String name, ValueType<T> type) {
        return key(name, type.optional()).defaultsTo(Optional.empty());
    }

    /** Starts a key that has the type and the valid values of a node's key, and that key's value as its default. */
    public <T> KeyBuilder<T> inheriting(String name, ConfigKey<T> nodeKey) {
        return key(name, nodeKey.type()).from(nodeKey);
    }

    public KeyBuilder<Boolean> flag(String name, boolean standard) {
        return key(name, ValueType.FLAG).defaultsTo(standard);
    }

    public KeyBuilder<Double> decimal(String name, double standard) {
        return key(name, ValueType.DECIMAL).defaultsTo(standard);
    }

    public KeyBuilder<String> text(String name, String standard) {
        return key(name, ValueType.TEXT).defaultsTo(standard);
    }

    public KeyBuilder<List<String>> list(String name, String... standard) {
        return key(name, ValueType.LIST).defaultsTo(List.of(standard));
    }

    public KeyBuilder<Integer> count(String name, int standard) {
        return key(name, ValueType.integers(Unit.NONE)).defaultsTo(standard);
    }

    public KeyBuilder<Long> count(String name, long standard) {
        return key(name, ValueType.longs(Unit.NONE)).defaultsTo(standard);
    }

    public KeyBuilder<Integer> bytes(String name, int standard) {
        return key(name, ValueType.integers(Unit.BYTES)).defaultsTo(standard);
    }

    public KeyBuilder<Long> bytes(String name, long standard) {
        return key(name, ValueType.longs(Unit.BYTES)).defaultsTo(standard);
    }

    public KeyBuilder<Integer> ms(String name, int standard) {
        return key(name, ValueType.integers(Unit.MILLISECONDS)).defaultsTo(standard);
    }

    public KeyBuilder<Long> ms(String name, long standard) {
        return key(name, ValueType.longs(Unit.MILLISECONDS)).defaultsTo(standard);
    }
}
