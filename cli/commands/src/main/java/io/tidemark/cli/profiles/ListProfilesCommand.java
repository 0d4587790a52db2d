package io.tidemark.cli.profiles;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.cli.cluster.ProfileFiles;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the profiles, without their credentials. */
@Command(name = "list", aliases = "ls", description = "Lists the profiles and their servers.", footer = {"",
    "Example:", "  tidemark profiles list"})
final class ListProfilesCommand extends ConsoleCommand {
    private record ProfileLine(String profile, String servers, String file) {}

    @Option(names = "--json", description = "One JSON object per line.")
    private boolean json;

    @Override
    public Integer call() throws CommandException, IOException {
        List<ProfileLine> profiles = new ArrayList<>();
        for (String name : ProfileFiles.names())
            profiles.add(new ProfileLine(name, ProfileFiles.servers(name), ProfileFiles.of(name).toString()));
        if (json) {
            profiles.forEach(new JsonLines(out())::write);
            return 0;
        }
        Table table = new Table("PROFILE", "SERVERS", "FILE");
        profiles.forEach(each -> table.row(each.profile(), each.servers(), each.file()));
        table.print(out(), "");
        out().println(ConsoleText.count(profiles.size(), "profile"));
        return 0;
    }
}
