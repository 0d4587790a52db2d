package io.tidemark.cli.groups;

import io.tidemark.common.config.key.NearestName;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Tells the name of a new group from the misspelled name of an existing one. */
final class NewGroupName {
    private NewGroupName() {}

    /**
     * Returns the existing group that a name is probably meant for. Names that differ only in their numbers, such as
     * {@code billing-1} and {@code billing-2}, are a series and no typos.
     */
    static Optional<String> resembles(String name, Collection<String> existing) {
        Map<String, String> byLowerCase = new HashMap<>();
        existing.stream().filter(each -> !withoutNumbers(each).equals(withoutNumbers(name)))
                .forEach(each -> byLowerCase.put(each.toLowerCase(Locale.ROOT), each));
        return NearestName.of(name.toLowerCase(Locale.ROOT), byLowerCase.keySet()).map(byLowerCase::get);
    }

    private static String withoutNumbers(String name) {
        return name.replaceAll("[-_.]?v?\\d+", "");
    }
}
