package io.tidemark.broker.registry.state;

import org.jspecify.annotations.Nullable;

/** One change of the registry, as a record of {@code _schemas} has it. */
public sealed interface RegistryRecord {

    /** Adds a version, or replaces it by its soft-deleted form. */
    record PutVersion(SubjectVersion version) implements RegistryRecord {}

    /** Deletes a version permanently. */
    record RemoveVersion(VersionKey key) implements RegistryRecord {}

    /** Soft-deletes the versions of a subject up to one. With 0 it only lets compaction remove the previous record. */
    record DeleteSubject(SubjectName subject, int lastVersion) implements RegistryRecord {}

    /** Permanently deletes the soft-deleted versions of a scope. Only Confluent's registry writes it. */
    record ClearSubject(SubjectName scope) implements RegistryRecord {}

    /** Sets a config, or with null removes it. */
    record PutConfig(SubjectName scope, @Nullable SubjectConfig config) implements RegistryRecord {}

    /** Sets a mode, or with null removes it. */
    record PutMode(SubjectName scope, @Nullable RegistryMode mode) implements RegistryRecord {}

    /** States that a context has used the ids up to one, even if compaction has removed their versions. */
    record ReserveIds(String context, int maxId) implements RegistryRecord {}
}
