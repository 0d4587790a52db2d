package io.tidemark.cli.records;

import io.tidemark.common.admin.records.MatchingTopics;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** What a search of several topics has covered, and what it has not. */
final class TopicsCoverage {
    private final MatchingTopics topics;
    private final List<String> withMatches = new ArrayList<>();
    private final List<String> omissions = new ArrayList<>();
    private int begun;
    private int whole;
    private boolean hasMissed;

    TopicsCoverage(MatchingTopics topics) {
        this.topics = topics;
        hasMissed = !topics.unreachable().isEmpty();
    }

    /**
     * Adds the next of the topics.
     *
     * @param omitted what its search has left out; empty if it has covered the whole range
     * @param isMissed whether that is more than what follows the last wanted match
     */
    void add(String topic, long matches, List<String> omitted, boolean isMissed) {
        begun++;
        hasMissed |= isMissed;
        if (matches > 0)
            withMatches.add(topic + ": " + ConsoleText.count(matches, "record"));
        if (omitted.isEmpty())
            whole++;
        else
            omissions.add(topic + ": " + String.join(". ", omitted));
    }

    /** Returns whether nothing was left out, except for the rest of a search that has found all that was wanted. */
    boolean isSufficient(boolean hasAllWanted) {
        return !hasMissed && (hasAllWanted || begun == topics.names().size());
    }

    void print(long matches, PrintWriter err) {
        List<String> left = new ArrayList<>(omissions);
        topics.names().stream().skip(begun).forEach(each -> left.add(each + ": the search ended before it"));
        left.addAll(topics.unreachable());
        if (!topics.internal().isEmpty())
            err.println("Left out the " + Wording.named("internal topic", topics.internal()));
        String all = ConsoleText.count(topics.names().size(), "topic");
        err.println(left.isEmpty()
                ? "Found %s. Covered all of %s".formatted(ConsoleText.count(matches, "record"), all)
                : "The search is incomplete. It covered %d of %s, and found %s in what it searched".formatted(
                        whole, all, ConsoleText.count(matches, "record")));
        withMatches.forEach(each -> err.println("  " + each));
        if (!left.isEmpty())
            err.println("Not searched, or only in part:");
        left.forEach(each -> err.println("  " + ConsoleText.sanitize(each)));
        err.flush();
    }
}
