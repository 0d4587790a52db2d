package io.tidemark.common.admin.records;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import java.nio.BufferUnderflowException;
import java.nio.LongBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * How far a search has come. Immutable.
 *
 * @param unavailable how many partitions were left out from the start
 */
public record SearchCursor(Uuid topicId, List<Span> spans, int unavailable) {
    /**
     * A partition's search goes from one bound to the other, upwards or downwards, and is {@code at} a third.
     *
     * @param missed how many of the passed offsets could not be searched
     * @param horizonMs the best timestamp that its next match can have: the latest when going downwards
     */
    public record Span(int partition, long origin, long at, long goal, long missed, OptionalLong horizonMs) {
        public static Span of(int partition, long origin, long goal) {
            return new Span(partition, origin, origin, goal, 0, OptionalLong.empty());
        }

        public long covered() {
            return Math.abs(at - origin);
        }

        public long left() {
            return Math.abs(goal - at);
        }

        public String text() {
            return "partition " + partition + ": " + offsets(origin, at)
                    + (missed == 0 ? "" : ", except " + ConsoleText.number(missed) + " skipped")
                    + (left() == 0 ? "" : "; not " + offsets(at, goal));
        }
    }

    static String offsets(long bound, long other) {
        long first = Math.min(bound, other);
        long last = Math.max(bound, other) - 1;
        return first > last ? "no offsets"
                : first == last ? "offset " + first : "offsets " + first + " to " + last;
    }

    public long covered() {
        return spans.stream().mapToLong(Span::covered).sum();
    }

    public long left() {
        return spans.stream().mapToLong(Span::left).sum();
    }

    public long missed() {
        return spans.stream().mapToLong(Span::missed).sum();
    }

    public boolean isComplete() {
        return left() == 0 && missed() == 0 && unavailable == 0;
    }

    public String summary() {
        long missed = missed();
        return "Covered %s %s of %s%s%s".formatted(
                isComplete() ? "all" : ConsoleText.number(covered() - missed) + " of",
                ConsoleText.count(covered() + left(), "offset"),
                ConsoleText.count(spans.size(), "partition"), unavailable == 0 ? ""
                        : ", and nothing of " + ConsoleText.count(unavailable, "other partition"),
                missed == 0 ? "" : "; skipped " + ConsoleText.number(missed) + " within the ranges");
    }

    /** Returns the start of a search of the whole range, oldest first. */
    public SearchCursor wholeRange() {
        return upwardsTo(Span::goal);
    }

    /** Returns the start of a search of what is covered so far, oldest first. */
    public SearchCursor coveredRange() {
        return upwardsTo(Span::at);
    }

    private SearchCursor upwardsTo(ToLongFunction<Span> bound) {
        return new SearchCursor(topicId, spans.stream().map(each -> Span.of(each.partition(),
                Math.min(each.origin(), bound.applyAsLong(each)),
                Math.max(each.origin(), bound.applyAsLong(each))))
                .toList(), unavailable);
    }

    /** Returns a short text for a URL: the offsets, and after an underscore the horizons. */
    public String encode() {
        LongStream head = LongStream.of(topicId.getMostSignificantBits(), topicId.getLeastSignificantBits(),
                unavailable);
        return LongStream
                .concat(head,
                        spans.stream()
                                .flatMapToLong(each -> LongStream.of(each.partition(), each.origin(),
                                        each.at() - each.origin(), each.goal() - each.at(), each.missed())))
                .mapToObj(each -> Long.toString(each, Character.MAX_RADIX)).collect(Collectors.joining("."))
                + "_" + encodeHorizons();
    }

    /** Each is written as its distance from the previous one, and as nothing if it is unknown. */
    private String encodeHorizons() {
        StringJoiner text = new StringJoiner(".");
        long previousMs = 0;
        for (Span each : spans) {
            long horizonMs = each.horizonMs().orElse(previousMs);
            text.add(each.horizonMs().isEmpty() ? ""
                    : Long.toString(horizonMs - previousMs, Character.MAX_RADIX));
            previousMs = horizonMs;
        }
        return text.toString();
    }

    private static Queue<OptionalLong> decodeHorizons(String text) {
        Queue<OptionalLong> horizons = new ArrayDeque<>();
        long horizonMs = 0;
        for (String each : text.split("\\.", -1)) {
            horizonMs += each.isEmpty() ? 0 : Long.parseLong(each, Character.MAX_RADIX);
            horizons.add(each.isEmpty() ? OptionalLong.empty() : OptionalLong.of(horizonMs));
        }
        return horizons;
    }

    public static SearchCursor decode(String text) throws CommandException {
        try {
            String[] halves = text.split("_", 2);
            Queue<OptionalLong> horizons = decodeHorizons(halves.length == 2 ? halves[1] : "");
            LongBuffer numbers = LongBuffer.wrap(Stream.of(halves[0].split("\\."))
                    .mapToLong(each -> Long.parseLong(each, Character.MAX_RADIX)).toArray());
            Uuid topicId = new Uuid(numbers.get(), numbers.get());
            int unavailable = (int) numbers.get();
            List<Span> spans = new ArrayList<>();
            while (numbers.hasRemaining()) {
                int partition = (int) numbers.get();
                long origin = numbers.get();
                long at = origin + numbers.get();
                spans.add(new Span(partition, origin, at, at + numbers.get(), numbers.get(),
                        Objects.requireNonNullElse(horizons.poll(), OptionalLong.empty())));
            }
            return new SearchCursor(topicId, spans, unavailable);
        } catch (NumberFormatException | BufferUnderflowException e) {
            throw new CommandException("The position of the search is malformed; begin it again", e);
        }
    }
}
