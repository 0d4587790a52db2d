package io.tidemark.broker.mirror.verify;

import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.CopyVerification.Result;
import io.tidemark.common.mirror.MirrorFinding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reports the topics whose records differ from the source's, or may. */
final class CopyFindings {
    /** How many topics are listed with one kind of finding. */
    static final int MAX_TOPICS = 50;

    private static final String CAUSE = "the source may have removed tombstones or transaction markers after delete.retention.ms, before they were copied";

    private final List<CopyProgress> copies;
    private final List<MirrorFinding> findings = new ArrayList<>();

    private CopyFindings(List<CopyProgress> copies) {
        this.copies = copies;
    }

    /** Returns whether a copy has no gap, or was found equal to its source after its last one. */
    static boolean isProven(CopyProgress copy) {
        Result result = copy.getVerification().getResult();
        return result == Result.EQUAL || (result != Result.DIFFERENT && copy.getGaps().getEndOffset() == 0);
    }

    /** @param isForPromotion whether a copy that is not proven equal blocks */
    static List<MirrorFinding> of(String mirror, List<CopyProgress> copies, boolean isForPromotion) {
        CopyFindings all = new CopyFindings(copies);
        all.add(copy(true, false), each -> has(each, Result.DIFFERENT),
                each -> "differs from the source. %s%s Copy it again with 'tidemark mirror recopy %s --topics %s'."
                        .formatted(
                                each.getVerification().getProblem(),
                                each.getGaps().getCompacted() ? " It is compacted, so " + CAUSE + "." : "",
                                mirror, each.getTopic()));
        all.add(copy(isForPromotion, false), each -> has(each, Result.INCONCLUSIVE) && !isProven(each),
                each -> "could not be compared with the source. " + each.getVerification().getProblem());
        all.add(copy(isForPromotion, isForPromotion), each -> has(each, Result.UNVERIFIED) && !isProven(each),
                each -> "is not verified yet: " + CAUSE + "."
                        + (isForPromotion ? "" : " 'tidemark mirror verify' compares it."));
        all.add(MirrorFinding.newBuilder().setKind("topic").build(),
                each -> each.getLogStartOffset() < Math.min(each.getSourceLogStartOffset(),
                        each.getLogEndOffset()),
                each -> ("still serves the offsets %d to %d, which the source has deleted. To delete them here too, include the"
                        + " topic in 'tidemark mirror alter --follow-deletes'.")
                        .formatted(each.getLogStartOffset(), each.getSourceLogStartOffset() - 1));
        return all.findings;
    }

    private static boolean has(CopyProgress copy, Result result) {
        return copy.getVerification().getResult() == result;
    }

    private static MirrorFinding copy(boolean isBlocking, boolean isPending) {
        return MirrorFinding.newBuilder().setKind("copy").setBlocking(isBlocking).setPending(isPending)
                .build();
    }

    /** Adds one finding for each topic, which describes the first of its partitions that are concerned. */
    private void add(MirrorFinding category, Predicate<CopyProgress> isConcerned,
            Function<CopyProgress, String> text) {
        Map<String, List<CopyProgress>> byTopic = copies.stream().filter(isConcerned)
                .sorted(Comparator.comparingInt(CopyProgress::getPartition))
                .collect(Collectors.groupingBy(CopyProgress::getTopic, TreeMap::new, Collectors.toList()));
        byTopic.values().stream().limit(MAX_TOPICS).forEach(partitions -> findings.add(category.toBuilder()
                .setName(partitions.getFirst().getTopic())
                .setMessage("Partition %d%s %s".formatted(partitions.getFirst().getPartition(),
                        partitions.size() == 1 ? "" : ", like " + (partitions.size() - 1) + " more,",
                        text.apply(partitions.getFirst())))
                .build()));
        if (byTopic.size() > MAX_TOPICS)
            findings.add(category.toBuilder()
                    .setMessage((byTopic.size() - MAX_TOPICS) + " more are not listed.").build());
    }
}
