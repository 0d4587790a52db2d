package io.tidemark.broker.console.web;

import io.tidemark.cli.CommandException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * One page of a list; {@code ui/pager.jte} leads to the others.
 *
 * @param number counts from 1
 * @param total the rows of all pages
 */
public record Paged<T>(List<T> rows, int number, int total, Href here) {
    public static final int ROWS = 50;

    /** Returns the page that the parameter {@code page} names. */
    public static <T> Paged<T> of(Visit visit, List<T> all) throws CommandException {
        int number = Math.clamp(visit.number("page", 1, Integer.MAX_VALUE).orElse(1L), 1, pages(all.size()));
        return new Paged<>(all.subList((number - 1) * ROWS, Math.min(all.size(), number * ROWS)), number,
                all.size(), visit.here());
    }

    /** The same for the items whose names contain the parameter {@code q}, in the order of their names. */
    public static <T> Paged<T> byName(Visit visit, Collection<T> all, Function<T, String> name)
            throws CommandException {
        String wanted = visit.text("q").strip().toLowerCase(Locale.ROOT);
        return of(visit,
                all.stream().filter(each -> name.apply(each).toLowerCase(Locale.ROOT).contains(wanted))
                        .sorted(Comparator.comparing(name)).toList());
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
