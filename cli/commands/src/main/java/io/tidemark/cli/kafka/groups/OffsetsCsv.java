package io.tidemark.cli.kafka.groups;

import io.tidemark.common.admin.CommandException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The file format of {@code --export} and {@code --from-file}: lines of topic, partition and offset, after the group's
 * name if there are several groups. Values are quoted where they contain commas or quotes.
 */
final class OffsetsCsv {
    private static final String QUOTE = "\"";

    private OffsetsCsv() {}

    /** Formats a line without its end. */
    static String line(List<String> values) {
        List<String> quoted = values.stream().map(
                each -> each.matches("[^\",\\s]*") ? each : QUOTE + each.replace(QUOTE, "\"\"") + QUOTE)
                .toList();
        return String.join(",", quoted);
    }

    /**
     * Parses lines.
     *
     * @param group the group of lines without a group's name
     * @return the offsets by group
     */
    static Map<String, Map<TopicPartition, Long>> parse(List<String> lines, String group)
            throws CommandException {
        Map<String, Map<TopicPartition, Long>> offsets = new HashMap<>();
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1);
            if (line.isBlank())
                continue;
            List<String> values = values(line);
            try {
                int topic = values.size() == 4 ? 1 : 0;
                if (values.size() != topic + 3)
                    throw new NumberFormatException();
                offsets.computeIfAbsent(topic == 0 ? group : values.getFirst(), _ -> new HashMap<>()).put(
                        new TopicPartition(values.get(topic),
                                Integer.parseInt(values.get(topic + 1).strip())),
                        Long.parseLong(values.get(topic + 2).strip()));
            } catch (NumberFormatException e) {
                throw new CommandException(
                        "Line " + number + " of the file is not '[GROUP,]TOPIC,PARTITION,OFFSET'"
                                + ", as --export writes it",
                        e);
            }
        }
        return offsets;
    }

    private static List<String> values(String line) {
        List<String> values = new ArrayList<>();
        StringBuilder value = new StringBuilder();
        boolean isQuoted = false;
        for (int at = 0; at < line.length(); at++) {
            char next = line.charAt(at);
            if (next == '"' && isQuoted && line.startsWith(QUOTE, at + 1)) {
                value.append(next);
                at++;
            } else if (next == '"') {
                isQuoted = !isQuoted;
            } else if (next == ',' && !isQuoted) {
                values.add(value.toString());
                value.setLength(0);
            } else {
                value.append(next);
            }
        }
        values.add(value.toString());
        return values;
    }
}
