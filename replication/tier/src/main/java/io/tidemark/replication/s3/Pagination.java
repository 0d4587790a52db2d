package io.tidemark.replication.s3;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a listing has a further page. The paginators of Amazon's client end at any page without a token, and so
 * return a part of a listing as if it were all.
 */
final class Pagination {
    /** A hundred million objects in full pages. */
    private static final int MAX_PAGES = 100_000;

    private final Set<String> tokens = new HashSet<>();

    /**
     * Returns whether a page is followed by another one.
     *
     * @param isTruncated the page's field of that name
     * @param token where the next page begins
     * @throws InvalidResponseException if the page neither ends the listing nor leads on
     */
    boolean hasNext(@Nullable Boolean isTruncated, @Nullable String token) {
        if (isTruncated == null)
            throw new InvalidResponseException(
                    "it is not a listing, or does not state whether it is complete");
        if (!isTruncated)
            return false;
        if (token == null || token.isEmpty())
            throw new InvalidResponseException("a listing is truncated and has no continuation token");
        if (!tokens.add(token))
            throw new InvalidResponseException("a listing repeats a continuation token");
        if (tokens.size() >= MAX_PAGES)
            throw new InvalidResponseException("a listing has more than " + MAX_PAGES + " pages");
        return true;
    }
}
