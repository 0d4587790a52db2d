package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.store.ObjectLoss;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.common.metadata.image.LostObjects;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.LostObject;
import io.tidemark.common.mirror.BackupChange;
import io.tidemark.common.mirror.LostObjectUpdate;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the lost objects of this cluster's history in the metadata, until the points that need them have expired. A
 * change that the controllers refuse fails no job. Safe on any thread.
 */
public record DamageMemory(BackupContext context) {
    private static final int MAX_NAMED_OBJECTS = 3;
    private static final Logger LOG = LoggerFactory.getLogger(DamageMemory.class);

    /**
     * Remembers the objects that some messages report as unreadable, and returns those that are news.
     *
     * @param foundIn the number of the point that was read; 0 if it is not known
     */
    public List<LostObject> report(BackupJob job, long foundIn, Collection<String> messages) {
        BackupChanged state = context.image().backup();
        List<LostObject> news = ObjectLoss.in(messages, state.getNewest().getHistory()).stream()
                .filter(found -> state.getLostObjectsList().stream()
                        .noneMatch(known -> known.getName().equals(found.getName())
                                && (!LostObjects.isReplaced(known) || known.getReplacedIn() > foundIn)))
                .limit(LostObjects.MAX_OBJECTS).map(each -> each.toBuilder().setFoundIn(foundIn).build())
                .toList();
        if (!news.isEmpty()) {
            LOG.warn("The backup is damaged. {}", name(news));
            update(job, LostObjectUpdate.newBuilder().addAllNoted(news));
        }
        return news;
    }

    /** Takes in the result of a verification. If the point is intact, its objects have been put back. */
    public void verified(BackupJob job, PointName point, List<String> defects) {
        if (!defects.isEmpty())
            report(job, point.number(), defects);
        else if (point.history().equals(context.image().backup().getNewest().getHistory()))
            forget(job, each -> each.getFoundIn() == point.number());
    }

    void replaced(BackupJob job, List<LostObject> objects, long point) {
        if (!objects.isEmpty())
            update(job, LostObjectUpdate.newBuilder()
                    .addAllNoted(objects.stream().map(each -> each.toBuilder().setReplacedIn(point).build())
                            .toList()));
    }

    void expiredBefore(BackupJob job, long point) {
        forget(job, each -> LostObjects.isReplaced(each) && each.getReplacedIn() <= point);
    }

    private void forget(BackupJob job, Predicate<LostObject> isOver) {
        List<String> names = context.image().backup().getLostObjectsList().stream().filter(isOver)
                .map(LostObject::getName).toList();
        if (!names.isEmpty())
            update(job, LostObjectUpdate.newBuilder().addAllForgotten(names));
    }

    private void update(BackupJob job, LostObjectUpdate.Builder update) {
        try {
            context.change(job, BackupChange.newBuilder().setLostObjects(update));
        } catch (IOException e) {
            LOG.warn("Failed to record which objects the backup has lost: {}", e.getMessage());
        }
    }

    /** Returns the objects that no point has replaced yet. */
    static List<LostObject> unreplaced(BackupChanged state) {
        return state.getLostObjectsList().stream().filter(each -> !LostObjects.isReplaced(each)).toList();
    }

    /** Describes the objects that no point has replaced yet; empty if there are none. */
    public static String describeUnreplaced(BackupChanged state) {
        List<LostObject> lost = unreplaced(state);
        return lost.isEmpty() ? "" : name(lost) + " The next point uploads again what the cluster still has.";
    }

    /** Describes the objects that only earlier points need; empty if there are none. */
    public static String describeReplaced(BackupChanged state) {
        List<LostObject> lost = state.getLostObjectsList().stream().filter(LostObjects::isReplaced).toList();
        return lost.isEmpty() ? ""
                : describeReplaced(lost, new PointName(state.getNewest().getHistory(),
                        lost.stream().mapToLong(LostObject::getReplacedIn).max().orElseThrow()));
    }

    static String describeReplaced(List<LostObject> lost, PointName replacement) {
        return name(lost) + " The point " + replacement
                + " does not need lost objects, but earlier ones may be incomplete.";
    }

    private static String name(List<LostObject> lost) {
        String named = lost.stream().limit(MAX_NAMED_OBJECTS)
                .map(each -> "The object " + each.getName() + " is " + each.getState() + ".")
                .collect(Collectors.joining(" "));
        if (lost.size() > MAX_NAMED_OBJECTS)
            named += " In all, " + (lost.size() >= LostObjects.MAX_OBJECTS ? "at least " : "") + lost.size()
                    + " objects cannot be read.";
        return lost.stream().anyMatch(each -> each.getState().equals("archived"))
                ? named + " Remove the bucket's lifecycle rule that archives objects." : named;
    }
}
