package io.tidemark.broker.backup.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The points of a history that do not expire. A cluster none of whose brokers is in a place from which the previous point
 * was made may be a copy that nothing detects, and then that point is the last one of the original. Each point has the
 * numbers in its {@link PointTerms}, since a listing may lack an object. Blocks.
 */
public record KeptPoints(PointCatalog catalog) {
    /** Beyond this number the oldest one expires. */
    public static final int MAX_POINTS = 100;

    /** How many damaged points in a row are passed over. */
    private static final int MAX_DAMAGED = 100;

    private record Terms(long number, PointTerms terms) {}

    /** Returns the numbers of the kept points before the newest one, except those that an operator has deleted. */
    public List<Long> before(PointName newest) throws IOException {
        Optional<Terms> last = lastTerms(newest);
        return last.isEmpty() ? List.of() : existing(newest, last.get().terms.getKeptPointsList());
    }

    /** Adds the kept points to the terms of the point after the newest one. */
    public PointTerms addTo(PointTerms own, PointName newest) throws IOException {
        Optional<Terms> last = lastTerms(newest);
        if (last.isEmpty())
            return own;
        PointTerms earlier = last.get().terms;
        List<Long> kept = existing(newest, earlier.getKeptPointsList());
        if (Collections.disjoint(placesOf(earlier), placesOf(own)))
            kept.add(last.get().number);
        return own.toBuilder()
                .addAllKeptPoints(kept.subList(Math.max(0, kept.size() - MAX_POINTS), kept.size()))
                .build();
    }

    private static List<String> placesOf(PointTerms terms) {
        return Stream.concat(terms.getPlacesList().stream(), terms.getMountsList().stream()).toList();
    }

    /** Returns nothing if the last intact point is of a release up to 1.1.0, or there is none. */
    private Optional<Terms> lastTerms(PointName newest) throws IOException {
        for (PointName name = newest; name.number() > Math.max(0, newest.number() - MAX_DAMAGED); name = name
                .previous()) {
            Optional<PointTerms> terms = catalog.termsOf(name);
            if (terms.isPresent())
                return Optional.of(new Terms(name.number(), terms.get()));
            if (catalog.findIntact(name).isPresent())
                break;
        }
        return Optional.empty();
    }

    private List<Long> existing(PointName newest, List<Long> numbers) throws IOException {
        List<Long> existing = new ArrayList<>();
        for (long each : numbers) {
            if (catalog.has(new PointName(newest.history(), each)))
                existing.add(each);
        }
        return existing;
    }
}
