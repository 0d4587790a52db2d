package io.tidemark.cli.schemas;

import io.tidemark.cli.CommandGroup;
import io.tidemark.cli.schemas.transfer.ExportSchemasCommand;
import io.tidemark.cli.schemas.transfer.ImportSchemasCommand;
import picocli.CommandLine.Command;

/** The parent of the commands about schemas. */
@Command(name = "schemas", description = "Registers, checks, shows and copies the schemas of the schema registry.", subcommands = {
    ListSchemasCommand.class, GetSchemaCommand.class, RegisterSchemaCommand.class, CheckSchemaCommand.class,
    DiffSchemasCommand.class, DeleteSchemaCommand.class, SchemaConfigCommand.class,
    ExportSchemasCommand.class,
    ImportSchemasCommand.class}, footer = {"", "Example:", "  tidemark schemas list"})
public final class SchemasCommand extends CommandGroup {}
