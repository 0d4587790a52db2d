package io.tidemark.broker.registry.state;

/**
 * A schema's use of another one.
 *
 * @param name as the schema's text has it
 * @param subject as the client wrote it, since it is part of the GUID
 */
public record VersionReference(String name, String subject, int version) {

    /** Returns the version that is meant by a schema in the given context. */
    public VersionKey target(String context) {
        return new VersionKey(SubjectName.parse(subject, context), version);
    }
}
