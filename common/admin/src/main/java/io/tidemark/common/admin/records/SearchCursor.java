package io.tidemark.common.admin.records;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import java.nio.BufferUnderflowException;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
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
     */
    public record Span(int partition, long origin, long at, long goal, long missed) {
        public static Span of(int partition, long origin, long goal) {
            return new Span(partition, origin, origin, goal, 0);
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

    public SearchCursor map(UnaryOperator<Span> change) {
        return new SearchCursor(topicId, spans.stream().map(change).toList(), unavailable);
    }

    /** Returns a short text for a URL. */
    public String encode() {
        LongStream head = LongStream.of(topicId.getMostSignificantBits(), topicId.getLeastSignificantBits(),
                unavailable);
        return LongStream
                .concat(head,
                        spans.stream()
                                .flatMapToLong(each -> LongStream.of(each.partition(), each.origin(),
                                        each.at() - each.origin(), each.goal() - each.at(), each.missed())))
                .mapToObj(each -> Long.toString(each, Character.MAX_RADIX)).collect(Collectors.joining("."));
    }

    public static SearchCursor decode(String text) throws CommandException {
        try {
            LongBuffer numbers = LongBuffer.wrap(Stream.of(text.split("\\."))
                    .mapToLong(each -> Long.parseLong(each, Character.MAX_RADIX)).toArray());
            Uuid topicId = new Uuid(numbers.get(), numbers.get());
            int unavailable = (int) numbers.get();
            List<Span> spans = new ArrayList<>();
            while (numbers.hasRemaining()) {
                int partition = (int) numbers.get();
                long origin = numbers.get();
                long at = origin + numbers.get();
                spans.add(new Span(partition, origin, at, at + numbers.get(), numbers.get()));
            }
            return new SearchCursor(topicId, spans, unavailable);
        } catch (NumberFormatException | BufferUnderflowException e) {
            throw new CommandException("The position of the search is malformed; begin it again", e);
        }
    }
}
