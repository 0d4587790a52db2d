package io.tidemark.deploy;

import io.tidemark.common.config.key.NearestName;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Finds the commands that someone may mean by words that are none. A command that destroys something is suggested only
 * to those who have typed its verb exactly.
 */
final class CommandSuggestions {
    private static final int MAX_SUGGESTIONS = 3;
    private static final int MIN_PREFIX_CHARS = 3;

    /** Longer words get no suggestion. */
    private static final int MAX_WORD_CHARS = 64;

    /** What other tools call a command of the program. */
    private static final Map<String, String> COMMANDS = byWord("cluster status: health info overview",
            "groups: consumer-groups consumer-group consumers", "groups describe: lag",
            "node: start run serve server", "consume: read tail cat consumer console-consumer",
            "produce: write send publish producer console-producer", "brokers: nodes", "quorum: controllers",
            "schemas: registry subjects", "perf: bench benchmark", "--help: help", "--version: version");

    /** What other tools call a verb; the first that a group has is suggested. */
    private static final Map<String, List<String>> VERBS = Map.ofEntries(
            Map.entry("get", List.of("list", "describe")),
            Map.entry("show", List.of("describe", "list", "status")),
            Map.entry("info", List.of("describe", "status")), Map.entry("status", List.of("describe")),
            Map.entry("describe", List.of("status", "get", "list")), Map.entry("health", List.of("status")),
            Map.entry("lag", List.of("describe")), Map.entry("new", List.of("create", "add")),
            Map.entry("add", List.of("create")), Map.entry("create", List.of("add")),
            Map.entry("restore", List.of("undelete")), Map.entry("recover", List.of("undelete")));

    private CommandSuggestions() {}

    private static Map<String, String> byWord(String... lines) {
        Map<String, String> commands = new HashMap<>();
        for (String line : lines) {
            int colon = line.indexOf(": ");
            Stream.of(line.substring(colon + 2).split(" "))
                    .forEach(word -> commands.put(word, line.substring(0, colon)));
        }
        return Map.copyOf(commands);
    }

    /**
     * Returns the end of a message about an unknown command; empty if nothing is close.
     *
     * @param words the arguments after the group's name
     */
    static String hint(CommandLine group, List<String> words) {
        String word = words.getFirst().toLowerCase(Locale.ROOT);
        List<String> found = word.length() > MAX_WORD_CHARS ? List.of()
                : group.getParent() == null ? ofProgram(group, word, words.size() > 1 ? words.get(1) : "")
                        : inGroup(group, word);
        return found.isEmpty() ? "" : found.stream().limit(MAX_SUGGESTIONS)
                .collect(Collectors.joining("' or '", " (did you mean '", "'?)"));
    }

    private static List<String> ofProgram(CommandLine program, String word, String next) {
        String[] halves = word.split("[-_:]", 2);
        Optional<String> one = withVerb(program, next, word)
                .or(() -> Optional.ofNullable(COMMANDS.get(word))
                        .map(each -> program.getCommandName() + " " + each))
                .or(() -> halves.length < 2 ? Optional.empty()
                        : withVerb(program, halves[1], halves[0])
                                .or(() -> withVerb(program, halves[0], halves[1])));
        if (one.isPresent())
            return List.of(one.get());
        List<String> withThisVerb = program.getSubcommands().values().stream().distinct()
                .flatMap(each -> Stream.ofNullable(each.getSubcommands().get(word)))
                .map(CommandSuggestions::name).toList();
        return withThisVerb.isEmpty() ? nearest(program, word).stream().toList() : withThisVerb;
    }

    private static List<String> inGroup(CommandLine group, String word) {
        return verb(group, word).map(CommandLine::getCommandName).or(() -> nearest(group, word))
                .or(() -> Optional.of(word).filter(each -> Commands.byName().containsKey(each))
                        .map(each -> group.getCommandSpec().root().name() + " " + each))
                .stream().toList();
    }

    /** Returns the command for a noun and a verb, such as "topic" and "create". */
    private static Optional<String> withVerb(CommandLine program, String noun, String verb) {
        return Stream.of(noun, noun + "s", COMMANDS.getOrDefault(noun, ""))
                .flatMap(each -> Stream.ofNullable(program.getSubcommands().get(each))).findFirst()
                .flatMap(group -> verb(group, verb)).map(CommandSuggestions::name);
    }

    private static Optional<CommandLine> verb(CommandLine group, String word) {
        return Stream.concat(Stream.of(word), VERBS.getOrDefault(word, List.of()).stream())
                .flatMap(each -> Stream.ofNullable(group.getSubcommands().get(each))).findFirst();
    }

    /** Corrects a typing error, or completes the beginning of a name. */
    private static Optional<String> nearest(CommandLine group, String word) {
        List<String> names = group.getSubcommands().entrySet().stream()
                .filter(each -> !each.getValue().getCommandSpec().usageMessage().hidden())
                .map(Map.Entry::getKey).toList();
        return NearestName.of(word, names).or(() -> names.stream()
                .filter(each -> word.length() >= MIN_PREFIX_CHARS
                        && (each.startsWith(word) || word.startsWith(each)
                                || NearestName.distance(word, each) == 1))
                .findFirst()).filter(each -> HarmlessWords.contains(group, each));
    }

    private static String name(CommandLine command) {
        return command.getCommandSpec().qualifiedName();
    }
}
