package io.tidemark.broker.registry.change;

import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryRecord;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionKey;
import io.tidemark.common.schema.SchemaLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** What registering and importing have in common: the number of a new version, its limits, and its records. */
final class NewVersions {

    /** The most versions of a subject, soft-deleted ones included. A lookup may read all of them. */
    static final int MAX_PER_SUBJECT = 10_000;

    private static final int MAX_CONTRACT_CHARS = 40_000;

    private NewVersions() {}

    static int nextNumber(RegistryImage image, SubjectName subject) {
        int last = image.versions().newestFirst(subject, true).findFirst().map(SubjectVersion::version)
                .orElse(0);
        VersionKey unreadable = image.unreadable().floor(new VersionKey(subject, Integer.MAX_VALUE));
        if (unreadable != null && unreadable.subject().equals(subject))
            last = Math.max(last, unreadable.version());
        return increment(last, "versions of " + subject.describe());
    }

    static int nextId(RegistryImage image, String context) {
        return increment(Math.max(image.maxId(context), image.idFloor()),
                "ids of context '" + context + "'");
    }

    private static int increment(int last, String what) {
        if (last == Integer.MAX_VALUE)
            throw RegistryError.TOO_LARGE.exception("The " + what + " are exhausted.");
        return last + 1;
    }

    /** Returns a mutable list of the records that add a version. */
    static List<RegistryRecord> add(RegistryImage image, SubjectVersion added) {
        requireWithinLimits(image, added);
        if (image.versions().withGuid(added.guid()).limit(1)
                .anyMatch(other -> !other.content().text().equals(added.content().text())))
            throw RegistryError.NOT_PERMITTED.exception("Another schema has the GUID " + added.guid() + ".");
        List<RegistryRecord> records = new ArrayList<>();
        // A producer's tombstone may remove the version's own record, and with it the only trace of its id.
        records.add(new RegistryRecord.ReserveIds(added.context(),
                Math.max(added.id(), image.maxId(added.context()))));
        records.add(new RegistryRecord.PutVersion(added));
        return records;
    }

    /** The limits also ensure that every node can read the version's record. */
    private static void requireWithinLimits(RegistryImage image, SubjectVersion added) {
        added.subject().requireValid();
        if (added.subject().isContext() || added.subject().wholeContext().equals(SubjectName.GLOBAL))
            throw RegistryError.INVALID_SUBJECT.exception("'" + added.subject() + "' cannot have versions.");
        if (image.versions().of(added.subject()).size() >= MAX_PER_SUBJECT)
            throw RegistryError.TOO_LARGE.exception(
                    "A subject may have at most " + MAX_PER_SUBJECT
                            + " versions. Delete old ones permanently.");
        SchemaContent content = added.content();
        if (content.references().size() > SchemaLimits.MAX_REFERENCES)
            throw RegistryError.TOO_LARGE
                    .exception("A schema may have at most " + SchemaLimits.MAX_REFERENCES + " references.");
        if (Objects.toString(content.metadata()).length() > MAX_CONTRACT_CHARS
                || Objects.toString(content.ruleSet()).length() > MAX_CONTRACT_CHARS)
            throw RegistryError.TOO_LARGE
                    .exception("Metadata and rule sets may each have at most " + MAX_CONTRACT_CHARS
                            + " characters.");
    }
}
