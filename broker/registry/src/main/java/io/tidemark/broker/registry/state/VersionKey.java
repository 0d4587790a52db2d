package io.tidemark.broker.registry.state;

/** Identifies one version of a subject. */
public record VersionKey(SubjectName subject, int version) implements Comparable<VersionKey> {

    /** In a request, stands for the newest version that is not deleted. */
    public static final int LATEST = -1;

    @Override
    public int compareTo(VersionKey other) {
        int order = subject.compareTo(other.subject);
        return order != 0 ? order : Integer.compare(version, other.version);
    }

    @Override
    public String toString() {
        return (version == LATEST ? "the latest version" : "version " + version) + " of subject '" + subject
                + "'";
    }
}
