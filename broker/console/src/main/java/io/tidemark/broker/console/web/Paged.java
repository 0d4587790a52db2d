package io.tidemark.broker.console.web;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.port.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * One page of a list; {@code ui/pager.jte} leads to the others.
 *
 * @param number counts from 1
 * @param total the rows of all pages
 */
public record Paged<T>(List<T> rows, int number, int total, Href here) {
    public static final int ROWS = 50;
    static final int MAX_SORTED_ROWS = 20_000;
    static final int SORT_TIMEOUT_MS = 20_000;
    private static final int ROWS_AT_ONCE = 200;

    /** Returns the page that the parameter {@code page} names. */
    public static <T> Paged<T> of(Visit visit, List<T> all) throws CommandException {
        int number = Math.clamp(visit.number("page", 1, Integer.MAX_VALUE).orElse(1L), 1, pages(all.size()));
        return new Paged<>(all.subList((number - 1) * ROWS, Math.min(all.size(), number * ROWS)), number,
                all.size(), visit.here());
    }

    /** The same for the items whose names contain the parameter {@code q}, in the order of their names. */
    public static <T> Paged<T> byName(Visit visit, Collection<T> all, Function<T, String> name)
            throws CommandException {
        return of(visit, filter(visit, all, name));
    }

    /** Returns those items on all pages. */
    public static <T> List<T> filter(Visit visit, Collection<T> all, Function<T, String> name) {
        String wanted = visit.text("q").strip().toLowerCase(Locale.ROOT);
        return all.stream().filter(each -> name.apply(each).toLowerCase(Locale.ROOT).contains(wanted))
                .sorted(Comparator.comparing(name)).toList();
    }

    /** Reads the details of items, in their order. */
    @FunctionalInterface
    public interface RowReader<T, R> {
        List<R> read(List<T> items) throws CommandException;
    }

    /**
     * Returns a page of the items' details. If the parameter {@code sort} names one of the columns, the largest come
     * first, for which it reads the details of all items; see {@code ui/sortable.jte}.
     */
    public static <T, R> Paged<R> sorted(Visit visit, List<T> items, RowReader<T, R> details,
            Map<String, ToLongFunction<R>> columns) throws CommandException {
        ToLongFunction<R> column = columns.get(visit.text("sort"));
        if (column == null) {
            Paged<T> page = of(visit, items);
            return page.with(details.read(page.rows()));
        }
        return of(visit, largestFirst(items, details, column, visit.clock()));
    }

    static <T, R> List<R> largestFirst(List<T> items, RowReader<T, R> details, ToLongFunction<R> column,
            Clock clock) throws CommandException {
        long deadlineMs = clock.monotonicMs() + SORT_TIMEOUT_MS;
        List<R> rows = new ArrayList<>();
        for (int from = 0; from < items.size(); from += ROWS_AT_ONCE) {
            if (items.size() > MAX_SORTED_ROWS || clock.monotonicMs() > deadlineMs)
                throw new CommandException("The console sorts at most %s, within %s; filter the list first"
                        .formatted(Formats.count(MAX_SORTED_ROWS, "row"), Formats.duration(SORT_TIMEOUT_MS)));
            rows.addAll(details.read(items.subList(from, Math.min(items.size(), from + ROWS_AT_ONCE))));
        }
        rows.sort(Comparator.comparingLong(column).reversed());
        return rows;
    }

    /** Returns the same page with the details of its rows. */
    public <R> Paged<R> with(List<R> details) {
        return new Paged<>(details, number, total, here);
    }

    public int pages() {
        return pages(total);
    }

    private static int pages(int rows) {
        return Math.max(1, Math.ceilDiv(rows, ROWS));
    }
}
