package io.tidemark.common.admin.mirror;

import io.tidemark.common.mirror.MirrorFinding;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Something that is not copied, or is different here. */
public record Discrepancy(String kind, String name, String message, boolean blocking, boolean pending) {
    static Discrepancy of(MirrorFinding finding) {
        return new Discrepancy(finding.getKind(), finding.getName(), finding.getMessage(),
                finding.getBlocking(), finding.getPending());
    }

    /** Returns each finding once, the blocking ones first. */
    static List<Discrepancy> all(Stream<MirrorFinding> findings) {
        return findings.map(Discrepancy::of).distinct().sorted(Comparator.comparing(each -> !each.blocking()))
                .toList();
    }

    public boolean needsOperator() {
        return blocking && !pending;
    }

    /** Whether it says that a group has members at the source. */
    public boolean isOfMembers() {
        return kind.equals("active group");
    }

    /** Whether it says that records differ or may, or that a transaction hangs. No flag of a promotion accepts that. */
    boolean isOfRecords() {
        return kind.equals("copy") || kind.equals("transaction");
    }

    /** Whether it says that a promotion waits for a verification. */
    boolean awaitsVerification() {
        return kind.equals("copy") && pending;
    }

    public String text() {
        return kind + (name.isEmpty() ? "" : " '" + name + "'") + ": " + message;
    }
}
