package io.tidemark.cli.registry;

import picocli.CommandLine;

/** Names a version of a subject. Outside of the default context, a subject begins with {@code :.context:}. */
public record VersionName(String subject, int version) {

    /** The number that stands for the latest version. */
    public static final int LATEST = -1;

    /** Returns the prefix that names a subject's context; empty for the default one. */
    public static String contextOf(String subject) {
        return subject.startsWith(":.") ? subject.substring(0, subject.indexOf(':', 1) + 1) : "";
    }

    @Override
    public String toString() {
        return (version == LATEST ? "latest version" : "version " + version) + " of '" + subject + "'";
    }

    /** Converts a positive number, or {@code latest}. */
    public static final class NumberConverter implements CommandLine.ITypeConverter<Integer> {

        @Override
        public Integer convert(String text) {
            if (text.equalsIgnoreCase("latest"))
                return LATEST;
            if (!text.matches("[1-9]\\d{0,8}"))
                throw new CommandLine.TypeConversionException(
                        "'" + text + "' is neither a number from 1 on nor 'latest'");
            return Integer.valueOf(text);
        }
    }
}
