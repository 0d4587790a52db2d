package io.tidemark.common.access;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The names that Kafka's tools have for the operations, permissions and types of resources in ACLs. */
public final class AclNames {
    private AclNames() {}

    /** Returns a name in capitalised words, such as AlterConfigs for ALTER_CONFIGS. */
    public static String of(Enum<?> constant) {
        return Arrays.stream(constant.name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }
}
