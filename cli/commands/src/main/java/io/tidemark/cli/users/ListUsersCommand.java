package io.tidemark.cli.users;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.UserCredentials;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the users. */
@Command(name = "list", aliases = "ls", description = "Lists the users who log in with a password.", footer = {
    "",
    "Example:", "  tidemark users list"})
final class ListUsersCommand extends ConnectingCommand {
    @Option(names = "--json", description = "One JSON object per line for each user.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        List<UserScramCredentialsDescription> users = options
                .query(client -> new UserCredentials(client).all());
        if (json)
            printJson(users);
        else
            print(users);
        return 0;
    }

    private void print(List<UserScramCredentialsDescription> users) {
        Table table = new Table("USER", "MECHANISMS");
        users.forEach(each -> table.row(each.name(), each.credentialInfos().stream()
                .map(info -> info.mechanism().mechanismName()).sorted().collect(Collectors.joining(", "))));
        table.print(out(), "");
        out().println(users.isEmpty() ? "No users" : ConsoleText.count(users.size(), "user"));
    }

    private void printJson(List<UserScramCredentialsDescription> users) {
        record Credential(String mechanism, int iterations) {}
        record Line(String user, List<Credential> credentials) {}
        JsonLines lines = new JsonLines(out());
        for (UserScramCredentialsDescription user : users)
            lines.write(new Line(user.name(),
                    user.credentialInfos().stream()
                            .map(each -> new Credential(each.mechanism().mechanismName(), each.iterations()))
                            .toList()));
    }
}
