package io.tidemark.cli.schedules;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands about scheduled records. */
@Command(name = "schedules", description = "Lists, cancels and resumes scheduled records. 'produce --delay' writes them.", subcommands = {
    ListSchedulesCommand.class,
    CancelSchedulesCommand.class,
    ResumeSchedulesCommand.class}, footer = {"", "Example:", "  tidemark schedules list"})
public final class SchedulesCommand extends CommandGroup {}
