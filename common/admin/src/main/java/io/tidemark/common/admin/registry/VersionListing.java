package io.tidemark.common.admin.registry;

/** Which versions a listing has. */
public enum VersionListing {
    /** Including those that are soft-deleted. */
    ALL,
    /** The latest live one of each subject. */
    LATEST
}
