package io.tidemark.cli.acls;

import io.tidemark.cli.CommandGroup;
import io.tidemark.common.access.AclNames;
import io.tidemark.common.admin.access.AclList;
import io.tidemark.common.admin.text.Table;
import java.io.PrintWriter;
import org.apache.kafka.common.acl.AclBinding;
import picocli.CommandLine.Command;

/** The parent of the commands about ACLs. */
@Command(name = "acls", description = "Lists, adds and removes ACLs.", subcommands = {
    ListAclsCommand.class,
    AddAclsCommand.class, RemoveAclsCommand.class}, footer = {"", "Example:",
        "  tidemark acls add --user ann --consumer --topic orders --group billing"})
public final class AclsCommand extends CommandGroup {
    public static void print(AclList acls, PrintWriter out, String indentation) {
        Table table = new Table("PRINCIPAL", "PERMISSION", "OPERATION", "RESOURCE", "FROM HOST");
        for (AclBinding each : acls.acls()) {
            String host = each.entry().host();
            table.row(each.entry().principal(), AclList.permission(each), AclNames.of(
                    each.entry().operation()), AclList.resource(each.pattern()),
                    host.equals(AclList.EVERY_HOST) ? null : host);
        }
        table.print(out, indentation);
    }
}
