package io.tidemark.broker.registry.change;

import io.tidemark.broker.registry.state.RegistryChange.Decided;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryRecord;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * Deletes versions and subjects. A soft deletion hides them, and records can still be read by their ids. Only what is
 * soft-deleted can be deleted permanently.
 */
public final class SchemaDeletions {

    private SchemaDeletions() {}

    /** Returns the number of the version. */
    public static Decided<Integer> ofVersion(RegistryImage image, VersionKey key, boolean isPermanent) {
        SubjectVersion version = image.versions().require(key,
                isPermanent || key.version() != VersionKey.LATEST);
        image.requireWritable(key.subject());
        if (isPermanent && version.isLive())
            throw RegistryError.VERSION_NOT_SOFT_DELETED
                    .exception("Soft-delete " + version.key() + " first.");
        if (!isPermanent && version.isDeleted())
            throw RegistryError.VERSION_SOFT_DELETED.exception(
                    "Version " + version.version()
                            + " was soft-deleted. Set permanent=true to delete it permanently.");
        requireUnreferenced(image, version, each -> isPermanent || each.isLive());
        return new Decided<>(isPermanent ? remove(image, List.of(version))
                : List.of(new RegistryRecord.PutVersion(version.softDeleted())), version.version());
    }

    /** Returns the numbers of the versions. */
    public static Decided<List<Integer>> ofSubject(RegistryImage image, SubjectName subject,
            boolean isPermanent) {
        image.versions().requireSubject(subject, true);
        image.requireWritable(subject);
        List<SubjectVersion> all = List.copyOf(image.versions().of(subject).values());
        List<SubjectVersion> live = all.stream().filter(SubjectVersion::isLive).toList();
        if (isPermanent && !live.isEmpty())
            throw RegistryError.SUBJECT_NOT_SOFT_DELETED
                    .exception("Soft-delete subject '" + subject + "' first.");
        if (!isPermanent && live.isEmpty())
            throw RegistryError.SUBJECT_SOFT_DELETED.exception(
                    "Subject '" + subject
                            + "' was soft-deleted. Set permanent=true to delete it permanently.");
        List<SubjectVersion> deleted = isPermanent ? all : live;
        deleted.forEach(version -> requireUnreferenced(image, version,
                each -> !each.subject().equals(subject) && (isPermanent || each.isLive())));
        // Compaction keeps only the subject's newest deletion, so that must cover the earlier ones.
        return new Decided<>(isPermanent ? remove(image, all)
                : List.of(new RegistryRecord.DeleteSubject(subject, all.getLast().version())),
                deleted.stream().map(SubjectVersion::version).toList());
    }

    private static void requireUnreferenced(RegistryImage image, SubjectVersion version,
            Predicate<SubjectVersion> counts) {
        image.versions().referringTo(version.key()).filter(counts).findFirst().ifPresent(referrer -> {
            throw RegistryError.REFERENCED.exception("The %sschema with id %d refers to %s."
                    .formatted(referrer.isDeleted() ? "soft-deleted " : "", referrer.id(), version.key()));
        });
    }

    /** Topics may still have records with the removed ids, so these are never given out again. */
    private static List<RegistryRecord> remove(RegistryImage image, List<SubjectVersion> versions) {
        SubjectName subject = versions.getFirst().subject();
        List<RegistryRecord> records = new ArrayList<>();
        records.add(new RegistryRecord.ReserveIds(subject.context(), image.maxId(subject.context())));
        versions.forEach(each -> records.add(new RegistryRecord.RemoveVersion(each.key())));
        if (versions.size() == image.versions().of(subject).size() && !subject.isContext())
            Collections.addAll(records, new RegistryRecord.DeleteSubject(subject, 0),
                    new RegistryRecord.PutConfig(subject, null), new RegistryRecord.PutMode(subject, null));
        return records;
    }
}
