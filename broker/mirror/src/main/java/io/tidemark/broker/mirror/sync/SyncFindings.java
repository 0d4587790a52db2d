package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.text.Printable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What a round has found, and whether it is complete. Owned by the round's thread. */
final class SyncFindings {
    /** How many findings of a kind are kept; blocking ones count separately, so others cannot displace them. */
    static final int MAX_PER_KIND = 50;

    static final int MAX_CHARS = 600;

    private record Category(String kind, boolean isBlocking, boolean isPending) {}

    private final Set<MirrorFinding> kept = new LinkedHashSet<>();
    private final Map<Category, Integer> counts = new LinkedHashMap<>();
    private boolean isComplete = true;
    private boolean isStable = true;

    void note(String kind, String name, String message) {
        add(new Category(kind, false, false), name, message);
    }

    /** Adds a reason not to promote. */
    void block(String kind, String name, String message) {
        add(new Category(kind, true, false), name, message);
    }

    /** Adds a reason not to promote that ends when the source's clients have stopped and the copy has caught up. */
    void delay(String kind, String name, String message) {
        add(new Category(kind, true, true), name, message);
    }

    /** Adds something that could not be read or applied, which makes the round incomplete. */
    void fail(String kind, String name, String message) {
        isComplete = false;
        block(kind, name, message);
    }

    /** Adds a group whose committed offsets were read, but may be outdated at any moment. */
    void unstable(String group) {
        isStable = false;
        delay("group", group, "An open transaction at the source may still change its offsets.");
    }

    void add(MirrorFinding finding) {
        add(new Category(finding.getKind(), finding.getBlocking(), finding.getPending()), finding.getName(),
                finding.getMessage());
    }

    /** Runs a part of the round, and returns whether it has succeeded. */
    boolean attempt(String kind, String name, Runnable part) {
        try {
            part.run();
            return true;
        } catch (RuntimeException e) {
            fail(kind, name, SyncFailure.describe(e));
            return false;
        }
    }

    /** Runs a part that only informs the operator, and without which the round is complete. */
    void inform(String kind, Runnable part) {
        try {
            part.run();
        } catch (RuntimeException e) {
            note(kind, "", SyncFailure.describe(e));
        }
    }

    private void add(Category category, String name, String message) {
        MirrorFinding finding = finding(category, name, message);
        if (!kept.contains(finding) && counts.merge(category, 1, Integer::sum) <= MAX_PER_KIND)
            kept.add(finding);
    }

    private static MirrorFinding finding(Category category, String name, String message) {
        return MirrorFinding.newBuilder().setKind(category.kind()).setBlocking(category.isBlocking())
                .setPending(category.isPending())
                .setName(Printable.of(name, MAX_CHARS)).setMessage(Printable.of(message, MAX_CHARS)).build();
    }

    boolean isComplete() {
        return isComplete;
    }

    /** Returns whether no offset was part of an open transaction. */
    boolean isStable() {
        return isStable;
    }

    /** Returns whether a promotion may rely on the round. */
    boolean isFinal() {
        return isComplete && isStable;
    }

    List<MirrorFinding> toList() {
        return Stream
                .concat(kept.stream(),
                        counts.entrySet().stream().filter(each -> each.getValue() > MAX_PER_KIND)
                                .map(each -> finding(each.getKey(), "",
                                        (each.getValue() - MAX_PER_KIND) + " more are not listed.")))
                .toList();
    }
}
