package io.tidemark.testing.system.operations;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The commands of a page: all blocks that are marked as {@code sh}, in their order, as one shell script. A command may
 * end with the comment {@code # exit code N}; each other one must succeed. The script prints each block's line before
 * it runs the block.
 */
public record PageCommands(List<Block> blocks) {
    /** A block of commands, with the line of the page on which it begins. */
    public record Block(int line, String text) {}

    private static final String BEGIN = "```sh";
    private static final String END = "```";
    private static final Pattern EXPECTED_FAILURE = Pattern.compile("(?m)^(.*\\S)\\s+# exit code (\\d+).*$");

    public static PageCommands read(Path page) throws IOException {
        List<String> lines = Files.readAllLines(page);
        List<Block> blocks = new ArrayList<>();
        for (int begin = lines.indexOf(BEGIN); begin >= 0; begin = next(lines, BEGIN, begin)) {
            int end = next(lines, END, begin);
            if (end < 0)
                throw new IOException(page + ": the block in line " + (begin + 1) + " has no end");
            blocks.add(new Block(begin + 1, String.join("\n", lines.subList(begin + 1, end))));
        }
        return new PageCommands(List.copyOf(blocks));
    }

    private static int next(List<String> lines, String line, int after) {
        int found = lines.subList(after + 1, lines.size()).indexOf(line);
        return found < 0 ? -1 : after + 1 + found;
    }

    /** Returns the script, which ends at the first command that does not end as the page says. */
    String script() {
        StringBuilder script = new StringBuilder("set -eu\n");
        for (Block block : blocks) {
            Matcher failing = EXPECTED_FAILURE.matcher(block.text());
            script.append("echo '== line ").append(block.line()).append("'\n")
                    .append(failing.replaceAll("ended=0; $1 || ended=\\$?; [ \"\\$ended\" -eq $2 ]"))
                    .append('\n');
        }
        return script.toString();
    }
}
