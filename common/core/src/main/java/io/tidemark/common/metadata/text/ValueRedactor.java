package io.tidemark.common.metadata.text;

/** Replaces config values that must not be shown. */
@FunctionalInterface
public interface ValueRedactor {
    String redact(String key, String value);
}
