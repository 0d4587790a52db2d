package io.tidemark.cli.profiles;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands about profiles. */
@Command(name = "profiles", description = "Names clusters and their settings, for --profile.", subcommands = {
    ListProfilesCommand.class, AddProfileCommand.class,
    RemoveProfileCommand.class}, footer = {"", "Example:", "  tidemark profiles add prod -b kafka-1:9092"})
public final class ProfilesCommand extends CommandGroup {}
