package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.status.PointSelector;
import io.tidemark.common.status.RestoreArguments;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Finds the point from which a restore takes its records. */
record RestoreSource(PointCatalog catalog, ClusterImage image, RestoreArguments arguments) {
    RestorePoint point() throws IOException {
        TopicChoice choice = new TopicChoice(arguments);
        PointSelection selection = new PointSelection(catalog, image);
        if (!arguments.hasUntilMs() && !arguments.hasTopicPattern())
            return selection.toRestore(arguments);
        PointSelector selector = arguments.getSelector();
        if (arguments.hasUntilMs() && selector.hasAtMs())
            throw new IOException("Give either --at or --until.");
        Optional<String> begun = begunFrom(choice).filter(each -> each.startsWith(selector.getHistory()));
        RestorePoint point;
        if (!selector.getPoint().isEmpty() || selector.hasAtMs())
            point = selection.toVerify(selector);
        else if (begun.isPresent())
            point = catalog.read(PointName.parse(begun.get()));
        else
            point = arguments.hasUntilMs() ? firstFrom(selection) : selection.toVerify(selector);
        if (arguments.hasUntilMs() && point.getTimeMs() < arguments.getUntilMs())
            throw tooEarly(point);
        return point;
    }

    private IOException tooEarly(RestorePoint point) {
        return new IOException(
                "--until needs a restore point after %s, but %s is earlier: run 'tidemark backup create', or use --at."
                        .formatted(Instant.ofEpochMilli(arguments.getUntilMs()), PointName.of(point)));
    }

    /** Returns the point of an unfinished run of this restore, so that a repetition does not take a newer one. */
    private Optional<String> begunFrom(TopicChoice choice) {
        return image.mirrors().beingRestored().stream()
                .filter(each -> choice.gives(Objects
                        .requireNonNull(image.topics().topic(UuidValues.toUuid(each.getTopicId()))).name()))
                .map(MirroredTopicChanged::getRestorePoint).findFirst();
    }

    /** Returns the successor of the point that {@code --at} selects, which copes with wrong clocks and other writers. */
    private RestorePoint firstFrom(PointSelection selection) throws IOException {
        PointSelector selector = arguments.getSelector();
        RestorePoint newest = selection.toVerify(selector);
        RestorePoint earlier = selection.find(selector.toBuilder().setAtMs(arguments.getUntilMs()).build())
                .orElse(null);
        if (earlier == null)
            return catalog.read(
                    catalog.list().getOrDefault(newest.getHistory(), List.of(PointName.of(newest)))
                            .getFirst());
        if (!earlier.equals(newest))
            return selection.successorOf(PointName.of(earlier), selector);
        if (newest.getTimeMs() != arguments.getUntilMs())
            throw tooEarly(newest);
        return newest;
    }

    /** Returns the point before another one if it is not later than {@code --until}: all its records existed by then. */
    Optional<RestorePoint> before(RestorePoint point) throws IOException {
        return catalog.findIntact(PointName.of(point).previous())
                .filter(each -> each.getTimeMs() <= arguments.getUntilMs());
    }
}
