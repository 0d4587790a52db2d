package io.tidemark.deploy;

import java.util.Map;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Gives a second dash to long options such as {@code -topic}, which Kafka's parser accepts and picocli does not. */
final class SingleDashOptions {
    private static final Pattern SINGLE_DASH = Pattern.compile("(?s)-[a-z][a-z.-]*(=.*)?");

    private SingleDashOptions() {}

    /** Returns the arguments with two dashes before each long option. Values stay as they are. */
    static String[] normalize(CommandSpec tool, String... arguments) {
        // Kafka's tools with subcommands have another parser, in which -cfile means -c file.
        if (!tool.subcommands().isEmpty())
            return arguments;
        Map<String, OptionSpec> options = tool.optionsMap();
        String[] words = arguments.clone();
        boolean isValue = false;
        for (int i = 0; i < words.length; i++) {
            if (!isValue && SINGLE_DASH.matcher(words[i]).matches() && !options.containsKey(words[i]))
                words[i] = "-" + words[i];
            isValue = !isValue && needsValue(options, words[i]);
        }
        return words;
    }

    /** Whether a word is the name of an option with a required value, or an abbreviation of one. */
    private static boolean needsValue(Map<String, OptionSpec> options, String word) {
        OptionSpec exact = options.get(word);
        if (exact != null)
            return exact.arity().min() > 0;
        return word.startsWith("--") && options.entrySet().stream()
                .anyMatch(each -> each.getKey().startsWith(word) && each.getValue().arity().min() > 0);
    }
}
