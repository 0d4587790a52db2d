package io.tidemark.broker.registry.state;

import io.tidemark.broker.registry.state.RegistryRecord.ClearSubject;
import io.tidemark.broker.registry.state.RegistryRecord.DeleteSubject;
import io.tidemark.broker.registry.state.RegistryRecord.PutConfig;
import io.tidemark.broker.registry.state.RegistryRecord.PutMode;
import io.tidemark.broker.registry.state.RegistryRecord.PutVersion;
import io.tidemark.broker.registry.state.RegistryRecord.RemoveVersion;
import io.tidemark.broker.registry.state.RegistryRecord.ReserveIds;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The registry after some of its records. Immutable.
 *
 * @param configs those that are set, without what a scope inherits
 * @param modes likewise
 * @param maxIds the highest id that each context has ever used
 * @param idFloor the id above which new ones begin in all contexts; it comes from the cluster, not from the records
 * @param unreadable the versions whose records are malformed, or of an unknown type; they must not be overwritten
 * @param settingsBytes the estimated heap of all but the versions
 */
public record RegistryImage(VersionIndex versions, TreePMap<SubjectName, SubjectConfig> configs,
        TreePMap<SubjectName, RegistryMode> modes, TreePMap<String, Integer> maxIds, int idFloor,
        TreePSet<VersionKey> unreadable, long settingsBytes) {

    public static final RegistryImage EMPTY = new RegistryImage(VersionIndex.EMPTY, TreePMap.empty(),
            TreePMap.empty(), TreePMap.singleton(SubjectName.DEFAULT_CONTEXT, 0), 0, TreePSet.empty(), 0);

    /** Returns the config that applies to a scope: each field from the nearest scope that sets it. */
    public SubjectConfig config(SubjectName scope) {
        return scope.scopes().stream().map(each -> configs.getOrDefault(each, SubjectConfig.EMPTY))
                .reduce(SubjectConfig.EMPTY, SubjectConfig::orElse).orElse(SubjectConfig.DEFAULTS);
    }

    /** Returns the mode that applies to a scope. */
    public RegistryMode mode(SubjectName scope) {
        List<RegistryMode> set = scope.scopes().stream().flatMap(each -> Stream.ofNullable(modes.get(each)))
                .toList();
        if (set.contains(RegistryMode.READONLY_OVERRIDE))
            return RegistryMode.READONLY_OVERRIDE;
        return set.isEmpty() ? RegistryMode.READWRITE : set.getFirst();
    }

    /** Fails if the mode of a scope permits no changes. */
    public void requireWritable(SubjectName scope) {
        if (mode(scope).isReadOnly())
            throw RegistryError.NOT_PERMITTED.exception("The " + scope.describe() + " is in read-only mode.");
    }

    /** Returns the subject that a subject is an alias of, or else the subject itself. */
    public SubjectName resolveAlias(SubjectName subject) {
        return configs.getOrDefault(subject, SubjectConfig.EMPTY).field("alias")
                .map(each -> SubjectName.parse(each, subject.context())).filter(each -> !each.isContext())
                .orElse(subject);
    }

    public int maxId(String context) {
        return maxIds.getOrDefault(context, 0);
    }

    /** Returns the highest id of all contexts. */
    public int maxId() {
        return Collections.max(maxIds.values());
    }

    public RegistryImage withIdFloor(int floor) {
        return new RegistryImage(versions, configs, modes, maxIds, floor, unreadable, settingsBytes);
    }

    /** Returns an estimate of the heap that it uses. */
    public long heapBytes() {
        return versions.heapBytes() + settingsBytes;
    }

    public RegistryImage after(List<RegistryRecord> records) {
        RegistryImage image = this;
        for (RegistryRecord each : records)
            image = image.after(each);
        return image;
    }

    public RegistryImage after(RegistryRecord record) {
        return switch (record) {
            case PutVersion(SubjectVersion version) ->
                with(versions.with(version)).reserving(version.context(), version.id());
            case RemoveVersion(VersionKey key) -> with(versions.without(key));
            case DeleteSubject(SubjectName subject, int last) -> after(versions.newestFirst(subject, false)
                    .filter(each -> each.version() <= last)
                    .<RegistryRecord>map(each -> new PutVersion(each.softDeleted())).toList());
            case ClearSubject(SubjectName scope) ->
                after(versions.inScope(scope).filter(SubjectVersion::isDeleted)
                        .<RegistryRecord>map(each -> new RemoveVersion(each.key())).toList());
            case PutConfig put ->
                new RegistryImage(versions, set(configs, put.scope(), put.config()), modes, maxIds, idFloor,
                        unreadable, bytesAfter(configs, put.scope(), put.config()));
            case PutMode put ->
                new RegistryImage(versions, configs, set(modes, put.scope(), put.mode()), maxIds, idFloor,
                        unreadable, bytesAfter(modes, put.scope(), put.mode()));
            case ReserveIds(String context, int maxId) -> reserving(context, maxId);
        };
    }

    /** Keeps the key and the id of a record that cannot be read from being used again. */
    public RegistryImage afterUnreadable(VersionKey key, int id) {
        return new RegistryImage(versions, configs, modes, maxIds, idFloor, unreadable.plus(key),
                settingsBytes + HeapEstimate.ofEntry(key.subject().toString()))
                .reserving(key.subject().context(), id);
    }

    /** Returns an empty registry that does not give out the ids of this one. */
    public RegistryImage emptied() {
        return EMPTY.after(maxIds.entrySet().stream()
                .<RegistryRecord>map(each -> new ReserveIds(each.getKey(), each.getValue())).toList());
    }

    private RegistryImage with(VersionIndex changed) {
        return new RegistryImage(changed, configs, modes, maxIds, idFloor, unreadable, settingsBytes);
    }

    private RegistryImage reserving(String context, int id) {
        return new RegistryImage(versions, configs, modes, maxIds.plus(context, Math.max(id, maxId(context))),
                idFloor, unreadable,
                settingsBytes + (maxIds.containsKey(context) ? 0 : HeapEstimate.ofEntry(context)));
    }

    private static <V> TreePMap<SubjectName, V> set(TreePMap<SubjectName, V> all, SubjectName scope,
            @Nullable V value) {
        return value == null ? all.minus(scope) : all.plus(scope, value);
    }

    private long bytesAfter(Map<SubjectName, ?> all, SubjectName scope, @Nullable Object value) {
        return settingsBytes - HeapEstimate.ofSetting(scope, all.get(scope))
                + HeapEstimate.ofSetting(scope, value);
    }
}
