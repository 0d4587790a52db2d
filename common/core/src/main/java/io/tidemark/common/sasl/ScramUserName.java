package io.tidemark.common.sasl;

import java.util.Optional;

/** Checks that a user could log in by SCRAM, whose messages kafka-clients parses as ASCII. */
public final class ScramUserName {
    private static final char LAST_ASCII = 0x7f;

    private ScramUserName() {}

    /** Why nobody could log in with this name, as a sentence; empty if the name is valid. */
    public static Optional<String> problem(String name) {
        return name.chars().allMatch(each -> each > 0 && each <= LAST_ASCII) ? Optional.empty()
                : Optional.of(
                        "The name of a SCRAM user may only have ASCII characters, or the user cannot log in:"
                                + " choose another name.");
    }
}
