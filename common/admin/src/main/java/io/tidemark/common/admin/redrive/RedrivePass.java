package io.tidemark.common.admin.redrive;

/**
 * A part of a partition in which earlier runs have handled each dead letter that passes a filter. Takes the same room for
 * any number of letters.
 *
 * @param from the first offset
 * @param to the end, exclusive
 * @param origins the topics to which letters could go back
 */
record RedrivePass(long from, long to, LetterFilter filter, OriginTopics origins) {
    boolean contains(long offset) {
        return from <= offset && offset < to;
    }

    /** Whether a letter is handled, unless the filter has a key and the letter's record another one. */
    boolean mayHave(DeadLetter letter) {
        return contains(letter.place().offset()) && filter.matches(letter)
                && origins.problem(letter.origin().partition()) == null;
    }

    /** Whether this has all that another one has. */
    boolean covers(RedrivePass other) {
        return from <= other.from && other.to <= to && filter.equals(other.filter)
                && origins.equals(other.origins);
    }
}
