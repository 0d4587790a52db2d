package io.tidemark.broker.registry.state;

import io.tidemark.common.schema.SchemaType;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** All versions, soft-deleted ones too, by subject, id and GUID. Immutable; a lookup takes logarithmic time. */
public final class VersionIndex {

    static final VersionIndex EMPTY = new VersionIndex(TreePMap.empty(),
            TreePSet.empty(VersionIndex::compareIds),
            TreePSet.empty(VersionIndex::compareGuids), TreePMap.empty(), 0);

    private static final SubjectName FIRST_SUBJECT = new SubjectName("", "");
    private static final UUID NO_GUID = new UUID(0, 0);
    private static final SchemaContent NO_CONTENT = new SchemaContent(SchemaType.AVRO, "", List.of(), null,
            null);

    private final TreePMap<SubjectName, TreePMap<Integer, SubjectVersion>> bySubject;
    private final TreePSet<SubjectVersion> byId;
    private final TreePSet<SubjectVersion> byGuid;
    private final TreePMap<VersionKey, TreePSet<VersionKey>> referrers;
    private final long heapBytes;

    private VersionIndex(TreePMap<SubjectName, TreePMap<Integer, SubjectVersion>> bySubject,
            TreePSet<SubjectVersion> byId, TreePSet<SubjectVersion> byGuid,
            TreePMap<VersionKey, TreePSet<VersionKey>> referrers, long heapBytes) {
        this.bySubject = bySubject;
        this.byId = byId;
        this.byGuid = byGuid;
        this.referrers = referrers;
        this.heapBytes = heapBytes;
    }

    private static int compareIds(SubjectVersion one, SubjectVersion other) {
        int order = Integer.compare(one.id(), other.id());
        return order != 0 ? order : one.key().compareTo(other.key());
    }

    private static int compareGuids(SubjectVersion one, SubjectVersion other) {
        int order = one.guid().compareTo(other.guid());
        return order != 0 ? order : one.key().compareTo(other.key());
    }

    public int size() {
        return byId.size();
    }

    long heapBytes() {
        return heapBytes;
    }

    public Set<SubjectName> subjects() {
        return bySubject.keySet();
    }

    /** Returns the versions of a subject by their numbers; empty if it is unknown. */
    public TreePMap<Integer, SubjectVersion> of(SubjectName subject) {
        TreePMap<Integer, SubjectVersion> versions = bySubject.get(subject);
        return versions == null ? TreePMap.empty() : versions;
    }

    /** Returns the versions of a subject, or of all subjects of a context. */
    public Stream<SubjectVersion> inScope(SubjectName scope) {
        if (!scope.isContext())
            return of(scope).values().stream();
        return bySubject.tailMap(scope).entrySet().stream()
                .takeWhile(each -> each.getKey().context().equals(scope.context()))
                .flatMap(each -> each.getValue().values().stream());
    }

    public Stream<SubjectVersion> newestFirst(SubjectName subject, boolean withDeleted) {
        return of(subject).descendingMap().values().stream().filter(each -> withDeleted || each.isLive());
    }

    /** Returns a version, which may be given as {@link VersionKey#LATEST}. */
    public Optional<SubjectVersion> find(VersionKey key, boolean withDeleted) {
        if (key.version() == VersionKey.LATEST)
            return newestFirst(key.subject(), withDeleted).findFirst();
        return Optional.ofNullable(of(key.subject()).get(key.version()))
                .filter(each -> withDeleted || each.isLive());
    }

    /** As {@link #find}, but fails with the error for a missing subject or version. */
    public SubjectVersion require(VersionKey key, boolean withDeleted) {
        return find(key, withDeleted).orElseThrow(() -> {
            requireSubject(key.subject(), withDeleted);
            return RegistryError.VERSION_NOT_FOUND.exception("Version " + key.version() + " not found.");
        });
    }

    public void requireSubject(SubjectName subject, boolean withDeleted) {
        if (newestFirst(subject, withDeleted).findAny().isEmpty())
            throw RegistryError.SUBJECT_NOT_FOUND.exception("Subject '" + subject + "' not found.");
    }

    /** Returns the versions that have an id, in all contexts, the default context first. */
    public Stream<SubjectVersion> withId(int id) {
        return from(byId, probe(FIRST_SUBJECT, id, NO_GUID)).takeWhile(each -> each.id() == id);
    }

    /** Returns the versions of a subject or a context that have an id. */
    public Stream<SubjectVersion> withId(int id, SubjectName scope) {
        return from(byId, probe(scope, id, NO_GUID)).takeWhile(each -> each.id() == id && isIn(scope, each));
    }

    public Stream<SubjectVersion> withGuid(UUID guid) {
        return from(byGuid, probe(FIRST_SUBJECT, 0, guid)).takeWhile(each -> each.guid().equals(guid));
    }

    /** Returns the versions of a subject or a context that have a GUID. */
    public Stream<SubjectVersion> withGuid(UUID guid, SubjectName scope) {
        return from(byGuid, probe(scope, 0, guid))
                .takeWhile(each -> each.guid().equals(guid) && isIn(scope, each));
    }

    /** Returns the versions that refer to one directly. */
    public Stream<SubjectVersion> referringTo(VersionKey key) {
        return referrers.getOrDefault(key, TreePSet.empty()).stream().map(each -> require(each, true));
    }

    private static boolean isIn(SubjectName scope, SubjectVersion version) {
        return scope.isContext() ? version.context().equals(scope.context())
                : version.subject().equals(scope);
    }

    /** Returns a value that sorts just before the versions of a scope with this id or GUID. */
    private static SubjectVersion probe(SubjectName scope, int id, UUID guid) {
        return new SubjectVersion(new VersionKey(scope, 0), id, guid, NO_CONTENT, false, 0);
    }

    private static Stream<SubjectVersion> from(TreePSet<SubjectVersion> index, SubjectVersion probe) {
        return Stream.iterate(index.higher(probe), Objects::nonNull, index::higher);
    }

    VersionIndex with(SubjectVersion version) {
        TreePMap<Integer, SubjectVersion> versions = of(version.subject());
        if (versions.containsKey(version.version()))
            return without(version.key()).with(version);
        return new VersionIndex(bySubject.plus(version.subject(), versions.plus(version.version(), version)),
                byId.plus(version), byGuid.plus(version),
                changeReferrers(version, all -> all.plus(version.key())),
                heapBytes + HeapEstimate.of(version));
    }

    VersionIndex without(VersionKey key) {
        SubjectVersion version = of(key.subject()).get(key.version());
        if (version == null)
            return this;
        TreePMap<Integer, SubjectVersion> rest = of(key.subject()).minus(key.version());
        return new VersionIndex(
                rest.isEmpty() ? bySubject.minus(key.subject()) : bySubject.plus(key.subject(), rest),
                byId.minus(version), byGuid.minus(version), changeReferrers(version, all -> all.minus(key)),
                heapBytes - HeapEstimate.of(version));
    }

    private TreePMap<VersionKey, TreePSet<VersionKey>> changeReferrers(SubjectVersion referrer,
            UnaryOperator<TreePSet<VersionKey>> change) {
        TreePMap<VersionKey, TreePSet<VersionKey>> result = referrers;
        for (VersionReference each : referrer.content().references()) {
            VersionKey target = each.target(referrer.context());
            TreePSet<VersionKey> changed = change.apply(result.getOrDefault(target, TreePSet.empty()));
            result = changed.isEmpty() ? result.minus(target) : result.plus(target, changed);
        }
        return result;
    }
}
