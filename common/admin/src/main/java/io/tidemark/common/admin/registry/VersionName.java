package io.tidemark.common.admin.registry;

/** Names a version of a subject. Outside of the default context, a subject begins with {@code :.context:}. */
public record VersionName(String subject, int version) {

    /** The number that stands for the latest version. */
    public static final int LATEST = -1;

    /** Returns the prefix that names a subject's context; empty for the default one. */
    public static String contextOf(String subject) {
        return subject.startsWith(":.") ? subject.substring(0, subject.indexOf(':', 1) + 1) : "";
    }

    /** Returns a subject as the registry lists it. */
    public static String withoutDefaultContext(String subject) {
        return subject.replaceFirst("^:\\.:", "");
    }

    @Override
    public String toString() {
        return (version == LATEST ? "latest version" : "version " + version) + " of '" + subject + "'";
    }
}
