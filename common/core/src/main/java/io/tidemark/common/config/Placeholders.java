package io.tidemark.common.config;

import io.tidemark.common.config.key.ConfigKey;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigTransformer;

/** Detects text in a value that refers to a value elsewhere. */
public final class Placeholders {
    /** A variable as shells, Compose and Kubernetes write it. */
    private static final String VARIABLE = "\\$(?:\\{[\\w.-]+}|\\([\\w.-]+\\)|[A-Z]+_[A-Z0-9_]+)";

    /** A variable that is a whole secret, or a whole option of a JAAS line. A part of a password is not one. */
    private static final Pattern VARIABLE_AS_SECRET = Pattern
            .compile("^\\s*[\"']?" + VARIABLE + "[\"']?\\s*$|=\\s*([\"'])" + VARIABLE + "\\1");

    private Placeholders() {}

    /** Whether the text has a placeholder of a config provider: <code>${PROVIDER:[PATH:]KEY}</code>. */
    public static boolean occurIn(String text) {
        return text.contains("${") && ConfigTransformer.DEFAULT_PATTERN.matcher(text).find();
    }

    /** Whether a secret is a variable that another program should have replaced. */
    static boolean isUnexpandedVariable(String secret) {
        return VARIABLE_AS_SECRET.matcher(secret).find();
    }

    static String unexpandedVariableMessage(String key) {
        return ConfigKey.quote(key)
                + " has a variable such as ${NAME} in place of a secret, and its text would become"
                + " the secret: write ${env:NAME}, and declare that provider in config.providers.";
    }

    /**
     * Why a broker's config cannot have this value at run time; empty if it can. Only secrets may have placeholders:
     * responses and error messages would show clients what other values resolve to.
     */
    public static Optional<String> dynamicProblem(String name, ConfigKey<?> key, String text) {
        if (key.isSecret())
            return isUnexpandedVariable(text) ? Optional.of(unexpandedVariableMessage(name))
                    : Optional.empty();
        return occurIn(text)
                ? Optional.of(ConfigKey.quote(name) + " has a placeholder, but at run time only secrets"
                        + " may have one: give the value itself, or set the key in the broker's file.")
                : Optional.empty();
    }
}
